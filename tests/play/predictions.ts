// A countdown in the guide is a claim about the future, which is checked when its time has come.
import { readFacts } from '../../src/app/guide/status/facts.ts';
import { lastAction } from '../../src/app/state/queries/actions.ts';
import { store } from '../../src/app/state/index.ts';
import type { KubeObject } from '../../src/simulation/apimachinery/meta.ts';
import { isReady, objectAt } from './cluster.ts';
import { Finding } from './finding.ts';
import type { Screen } from './screen.ts';
import { saidIn } from './texts.ts';

/** Whether a wait of this kind has ended for its object. */
const HAS_ENDED: Readonly<Record<string, (object: KubeObject | undefined) => boolean>> = {
  silence: (node) => !node || !isReady(node),
  eviction: (pod) => !pod || pod.metadata.deletionTimestamp !== undefined,
};

/** The steps that have a countdown beside them. */
const AWAITED_STEP = /^steps:wait\.(notice\.step|noticeNamed|evictAt)$/;

/** The node controller looks every five seconds. */
const LATE_US = 6_000_000;

interface Prediction {
  readonly wait: readonly [dueUs: number, kind: string, about: string];
  /** It holds only while these stay the same. */
  readonly premise: () => boolean;
  readonly text: string;
}

export class Predictions {
  private open: Prediction[] = [];

  /** `pastOf` identifies the commands up to a time. */
  check({ guide }: Screen, pastOf: (us: number) => string): void {
    const { nowUs, wait } = readFacts(store());
    this.open = this.open.filter(({ premise }) => premise());
    for (const {
      wait: [dueUs, kind, about],
      text,
    } of this.open)
      if (nowUs > dueUs + LATE_US && !HAS_ENDED[kind]!(objectAt(about)))
        throw new Finding('A countdown ends as it says', `"${text}" (due at ${dueUs} µs)`);
    this.open = this.open.filter(({ wait: [dueUs] }) => nowUs <= dueUs + LATE_US);
    if (!wait || !(wait[1] in HAS_ENDED)) return;
    const [said] = saidIn(guide, ({ key }) => key === `status:waits.${wait[1]}` || AWAITED_STEP.test(key));
    const [past, action] = [pastOf(nowUs), lastAction(store().world)?.id];
    const premise = (): boolean => pastOf(nowUs) === past && lastAction(store().world)?.id === action;
    if (said) this.open.push({ wait, premise, text: said.text });
  }
}
