import { useEffect, useState } from 'react';
import { store, type Store } from '../../../../app/state/index.ts';
import { isLoaded, when } from '../../../../app/state/time/waiting.ts';
import type { SessionFile } from '../../../../protocol/index.ts';
import type { TestResult } from '../../logic/task-tests/result.ts';

/** A test plays in at most this much real time, and none of its steps takes more than `STEP_MS`. */
const PLAY_MS = 7_000;
const STEP_MS = 4_000;
/** A step that is over in milliseconds, such as one request, counts as this share of the test. */
const MIN_SHARE = 0.15;
/** After a slow frame or in a hidden tab, playback goes on where it was. */
const MAX_FRAME_MS = 250;

/** The virtual time to show after playing a test for some real time. */
function timeAt({ fromUs, endUs, steps }: TestResult, playedMs: number): number {
  const spans = steps.filter((step) => step.endUs > step.fromUs);
  const shares = spans.map((step) => Math.max(MIN_SHARE, (step.endUs - step.fromUs) / (endUs - fromUs)));
  const total = shares.reduce((sum, share) => sum + share, 0);
  let leftMs = playedMs;
  for (const [at, step] of spans.entries()) {
    const ms = Math.min(STEP_MS, (PLAY_MS * shares[at]!) / total);
    if (leftMs < ms) return step.fromUs + ((step.endUs - step.fromUs) * leftMs) / ms;
    leftMs -= ms;
  }
  return endUs;
}

/** Runs a test's copy of the cluster again on its own host. Undefined until that has reached the test's end. */
export function useCopy(session: SessionFile, result: TestResult): Store | undefined {
  const [opened, setOpened] = useState<{ readonly copy: Store; readonly result: TestResult }>();
  useEffect(() => {
    const { world, concealment, highlight } = store();
    const copy = store().sibling();
    if (world.isConcealed) copy.concealment.set({ seed: session.seed, fromUs: concealment.fromUs });
    const period = { fromUs: result.fromUs, toUs: result.endUs };
    const { shown, isSolved = false, recoveredUs } = highlight.getState();
    copy.highlight.setState({ shown, isSolved, recoveredUs, period });
    const commands = [...session.commands, ...result.commands];
    copy.session.start({ ...session, commands, playheadUs: result.endUs }, { paused: true });
    void when(copy, ({ nowUs }) => isLoaded(copy) && nowUs >= result.endUs).then(() => {
      copy.seek(result.fromUs);
      setOpened({ copy, result });
    });
    return () => {
      copy.concealment.set(undefined);
      copy.session.close();
    };
  }, [session, result]);
  return opened?.result === result ? opened.copy : undefined;
}

/** Plays the test in its copy, and again whenever `request` changes. Scrubbing stops it. */
export function usePlayback(copy: Store | undefined, result: TestResult, request: object): void {
  useEffect(() => {
    if (!copy) return;
    let [isPlaying, playedMs, lastMs] = [true, 0, performance.now()];
    const step = (): void => {
      if (!isPlaying || copy.playback.getState().scrubbing) return;
      playedMs += Math.min(MAX_FRAME_MS, performance.now() - lastMs);
      lastMs = performance.now();
      const us = timeAt(result, playedMs);
      copy.seek(us);
      if (us < result.endUs) copy.options.nextFrame(step);
    };
    copy.scrub(false);
    step();
    return () => void (isPlaying = false);
  }, [copy, result, request]);
}
