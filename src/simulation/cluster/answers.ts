import type { Answer, DetailsOf, Question } from '../../protocol/index.ts';
import { objectNotesModule } from './kubectl/lazy.ts';
import { completionsModule, manifestAnswersModule, schemaAnswersModule } from './queries/lazy.ts';
import type { RunningSession } from './running-session.ts';
import { completedWork } from './trace/completed-work.ts';
import { explain } from './trace/explanation.ts';
import { messagesAbout } from './trace/object-messages.ts';
import { traceBetween } from './trace/spans.ts';

/**
 * Answers a read-only question about the simulation. The modules that `modulesForQuestion` lists must be loaded. With
 * `student`, the answer uses that student's files and namespace.
 */
export function answerQuestion(run: RunningSession, question: Question, student?: string): Answer {
  const { cluster } = run;
  switch (question.about) {
    case 'chain':
      return { about: 'chain', spans: cluster.engine.trace.chain(question.span).map((span) => ({ ...span })) };
    case 'story':
      return explain(cluster, question.span);
    case 'said':
      return messagesAbout(cluster, question.object);
    case 'done':
      return completedWork(cluster, question);
    case 'trace':
      return { about: 'trace', json: JSON.stringify(traceBetween(cluster, question.fromUs, question.toUs)) };
    case 'details': {
      const details = cluster.findActor(question.actor)?.details?.(question.topic);
      return { about: 'details', details: (details as DetailsOf<string> | undefined) ?? null };
    }
    case 'session':
      return { about: 'session', session: run.signed() };
    case 'secrets':
      return { about: 'secrets', names: [...run.observer.usersSecrets] };
    case 'arrival':
      return { about: 'arrival', ...run.arrival() };
    case 'completions':
      return completionsModule
        .get()
        .completionsOf(cluster, question.terminal, question.line.slice(0, question.cursor), student);
    case 'files':
      return { about: 'files', files: cluster.terminals.of(student).home.all() };
    case 'schema':
      return schemaAnswersModule.get().schemaOf(cluster, question.apiVersion, question.kind, question.path);
    case 'kinds':
      return schemaAnswersModule.get().kindsOf(cluster);
    case 'problems':
      return manifestAnswersModule.get().problemsOf(cluster, question.manifest);
    case 'live':
      return manifestAnswersModule.get().liveOf(cluster, question.manifest, student);
    case 'notes': {
      const object = cluster.object(question.object);
      return { about: 'notes', notes: object ? objectNotesModule.get().objectNotes(object, cluster.release) : [] };
    }
    case 'hash': {
      const { trace, state } = cluster.hash();
      return { about: 'hash', traceHash: trace, stateHash: state, nowUs: cluster.nowUs };
    }
  }
}
