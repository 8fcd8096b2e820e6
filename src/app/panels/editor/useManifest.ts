import { useEffect, useState } from 'react';
import { Excess, type CommandResult, type SimulationCommand } from '../../../protocol/index.ts';
import { useTexts } from '../../i18n/index.ts';
import { store, wordsOf } from '../../state/index.ts';
import { Interrupted } from '../../state/session/index.ts';
import { locate, type PlacedProblem } from './locate.ts';
import { slipAt, type Slip } from './slips.ts';

const NOTHING: readonly PlacedProblem[] = [];
const CHECK_AFTER_MS = 350;
/**
 * Longer texts are validated only when applied. Checking them on every keystroke would block the worker for seconds.
 */
const LONGEST_CHECKED = 1_000_000;

/** kubectl's output and the command that produced it. */
export type Shown = Pick<CommandResult, 'exitCode' | 'stdout' | 'stderr'> & {
  readonly line?: string;
  /** Applies the same manifest again. Absent for other commands, and once the text has changed. */
  readonly retry?: () => void;
};

interface Told {
  readonly text: string;
  readonly problems: readonly PlacedProblem[];
  readonly slip?: Slip | undefined;
}

/** Validates the text shortly after the last keystroke, without applying it. */
function useCheck(text: string): Told {
  const [told, setTold] = useState<Told>({ text: '', problems: NOTHING });
  useEffect(() => {
    if (text.length > LONGEST_CHECKED) return undefined;
    let here = true;
    const timer = setTimeout(() => {
      store()
        .session.ask({ about: 'problems', manifest: text })
        .then(async (answer) => {
          const problems = answer.problems.length === 0 ? NOTHING : locate(text, answer.problems);
          const slip = problems[0] && (await slipAt(problems[0], text));
          if (here) setTold({ text, problems, slip });
        })
        .catch(() => undefined);
    }, CHECK_AFTER_MS);
    return () => {
      here = false;
      clearTimeout(timer);
    };
  }, [text]);
  return told.text === text ? told : { text, problems: NOTHING };
}

/** Runs kubectl commands and keeps the output until the text changes. */
export function useManifest(text: string) {
  const { t } = useTexts('panels');
  const { t: tNotices } = useTexts('notices');
  const { problems: checked, slip } = useCheck(text);
  const [outcome, setOutcome] = useState<Shown>();
  const [answered, setAnswered] = useState<Told>({ text: '', problems: NOTHING });
  const [busy, setBusy] = useState(false);
  // Another cluster or branch may not have what this output describes.
  useEffect(
    () =>
      store().playback.subscribe((now, before) => {
        if (now.seed !== before.seed || now.branch !== before.branch) setOutcome(undefined);
      }),
    [],
  );
  const refuse = (stderr: string): void => {
    setOutcome({ exitCode: 1, stdout: '', stderr });
    setAnswered({ text, problems: NOTHING });
  };
  const run = (command: SimulationCommand): Promise<CommandResult | undefined> => {
    setBusy(true);
    setAnswered({ text, problems: NOTHING });
    return store()
      .act(command)
      .then((result) => {
        const retry = command.type === 'apply' && !command.dryRun ? () => void run(command) : undefined;
        setOutcome({ ...result, line: wordsOf(command), retry });
        setAnswered({ text, problems: locate(text, result.problems) });
        return result;
      })
      .catch((error: unknown) => {
        // A notice says why it was refused.
        if (error instanceof Interrupted && error.isRefusal) return void setOutcome(undefined);
        return void refuse(error instanceof Excess ? tNotices(`excess.${error.reason}`) : t('manifest.interrupted'));
      })
      .finally(() => setBusy(false));
  };
  const isAnswered = answered.text === text;
  const fromServer = isAnswered ? answered.problems : NOTHING;
  return {
    outcome: outcome && !isAnswered ? { ...outcome, retry: undefined } : outcome,
    busy,
    isAnswered,
    slip,
    run,
    refuse,
    forget: (): void => (setOutcome(undefined), setAnswered({ text: '', problems: NOTHING })),
    problems: fromServer.length > 0 ? fromServer : checked,
    answeredProblems: fromServer,
    warnings: isAnswered ? NOTHING : checked,
  };
}
