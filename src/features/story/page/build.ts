import type { SchedulingDecision as Decision, SpanRecord } from '../../../protocol/index.ts';
import { messagesOf, type Language } from '../../../app/i18n/index.ts';
import type { Scene, StoryRef } from '../../../app/state/index.ts';
import { aboutArrival, arrival, arrivalFacts } from './arrival.ts';
import { podCreationFacts } from './pod-creation.ts';
import { byWhoChose, choice, choiceFacts } from './choice.ts';
import { leader, leaderFacts, aboutLeader } from './leader.ts';
import { aboutLoss, loss, lossFacts } from './loss.ts';
import { requestFacts, requestSteps, type RequestPath } from './request.ts';
import { aboutRollout, rollout, rolloutFacts } from './rollout.ts';
import {
  componentOf,
  machineOf,
  stepsOf,
  type StepSpec,
  type Facts,
  type Step,
} from '../../../app/state/activities/story-steps.ts';
import { fillTemplate, type Template } from './template.ts';
import { podCreation } from '../../../app/state/activities/pod-creation.ts';

/** The steps of a story that really happened, and the facts for their text. */
export interface LoadedStory {
  readonly ref: StoryRef;
  readonly steps: readonly Step[];
  readonly facts: Facts;
}

type StepTemplates = Readonly<Record<string, { readonly title: Template; readonly text: Template }>>;

interface StoryDefinition {
  readonly specs: readonly StepSpec[];
  /** Selects the spans that belong to the story. The default is all of them. */
  readonly concerns?: (about: string, spans: readonly SpanRecord[]) => readonly SpanRecord[];
  readonly facts: (
    about: string,
    spans: readonly SpanRecord[],
    steps: readonly Step[],
    decision: Decision | undefined,
  ) => Facts;
}

/** The stories about objects, by ID. */
const stories: Readonly<Record<string, StoryDefinition>> = {
  arrival: { specs: arrival, concerns: aboutArrival, facts: arrivalFacts },
  birth: { specs: podCreation, concerns: byWhoChose, facts: podCreationFacts },
  choice: { specs: choice, concerns: byWhoChose, facts: choiceFacts },
  leader: { specs: leader, concerns: aboutLeader, facts: leaderFacts },
  loss: { specs: loss, concerns: aboutLoss, facts: lossFacts },
  rollout: { specs: rollout, concerns: aboutRollout, facts: rolloutFacts },
};

/** Finds a story's steps in the spans about its object, which are sorted oldest first. */
export function buildStory(ref: StoryRef, allSpans: readonly SpanRecord[], decision?: Decision): LoadedStory {
  const { specs, concerns, facts: factsOf } = stories[ref.id]!;
  const spans = concerns ? concerns(ref.about, allSpans) : allSpans;
  const steps = stepsOf(specs, spans);
  return storyOf(ref, steps, factsOf(ref.about, spans, steps, decision));
}

/** Builds the story of a request from its path, hop by hop. */
export const buildRequestStory = (ref: StoryRef, way: RequestPath | undefined): LoadedStory =>
  way ? storyOf(ref, requestSteps(way), requestFacts(way)) : { ref, steps: [], facts: {} };

const storyOf = (ref: StoryRef, steps: readonly Step[], facts: Facts): LoadedStory => ({
  ref,
  steps: steps.filter(({ spec: { requires } }) => requires === undefined || facts[requires] !== undefined),
  facts,
});

/** The text of a step, or a generic description of its message if facts are missing. Needs the lazy namespaces. */
export function textOf(language: Language, { ref, facts }: LoadedStory, { spec, message }: Step) {
  const all: Readonly<Record<string, StepTemplates>> = {
    ...messagesOf('storySteps', language),
    request: messagesOf('requestSteps', language)!,
  };
  const fill = (templates: StepTemplates[string] | undefined, values: Facts) => {
    const title = templates && fillTemplate(language, templates.title, values);
    return title === undefined ? undefined : { title, text: fillTemplate(language, templates!.text, values) };
  };
  const { from, to, method, about } = message;
  const generic = { from: componentOf(from), to: componentOf(to), method, about: about || undefined };
  return fill(all[ref.id]?.[spec.id], facts) ?? fill(all['any']!['message'], generic)!;
}

/** What the stage shows of a step. */
export function sceneOf({ ref, facts }: LoadedStory, { spec, message, untilUs }: Step): Scene {
  const { from, to, about } = message;
  // A step inside the scheduler highlights the nodes that it can choose from.
  const atPod = spec.atPod && facts[spec.atPod];
  const weighed = spec.within === undefined ? [] : String(facts['fitting'] ?? '').split(', ');
  return {
    message,
    untilUs,
    ...(atPod === undefined ? {} : { atPod: String(atPod) }),
    subjects: [
      ref.about,
      about,
      ...['podKey', 'clientKey', 'keptKey', 'serviceKey'].map((key) => String(facts[key] ?? '')),
      String(facts['besides'] ?? ''),
      from,
      to,
      // If only one node fits on the screen, it is the receiver's.
      `nodes/${machineOf(to)}`,
      `nodes/${machineOf(from)}`,
      ...weighed.map((node) => `nodes/${node}`),
    ],
  };
}
