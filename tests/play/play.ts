// Plays the whole page at random, with a user's default settings, and checks what it says after each step.
import { openApp, type App } from '../harness/app.tsx';
import { Finding } from './finding.ts';
import { Ledger } from './ledger.ts';
import { randomNumbers } from './random-numbers.ts';
import { loadRegistries, sourcesNow, type Step } from './steps.ts';
import { recordTexts } from './texts.ts';
import { Visit } from './visit.ts';

const laptop = { width: 1280, height: 720 };
const MAX_REPLAYS = 40;

type Move = Step & { readonly ownsClock: boolean };
/** Returns the next step, `skip` if it isn't possible now, or undefined at the end. */
type Chooser = (visit: Visit, index: number) => Move | 'skip' | undefined;

async function randomSteps(seed: number, count: number): Promise<Chooser> {
  const random = await randomNumbers(seed);
  const pick = <T>(all: readonly T[]): T => all[Math.floor(random() * all.length)]!;
  return (visit, index) => {
    const sources = sourcesNow();
    const tickets = Object.values(sources).flatMap((source) => Array.from({ length: source.weight }, () => source));
    // Every third seed plays in Korean, and each one ends with a reload.
    const fixed = index === count ? sources['reload'] : index === 0 && seed % 3 === 0 && sources['language'];
    while (index <= count) {
      const { steps, ownsClock = false } = fixed || pick(tickets);
      const possible = steps(visit);
      const group = pick([...new Set(possible.map((step) => step.group))]);
      if (possible.length > 0) return { ...pick(possible.filter((step) => step.group === group)), ownsClock };
    }
    return undefined;
  };
}

const scriptedSteps =
  (lines: readonly string[]): Chooser =>
  (visit, index) => {
    if (index >= lines.length) return undefined;
    for (const { steps, ownsClock = false } of Object.values(sourcesNow())) {
      const step = steps(visit).find(({ line }) => line === lines[index]);
      if (step) return { ...step, ownsClock };
    }
    return 'skip';
  };

export interface Outcome {
  /** The steps that were taken. */
  readonly lines: readonly string[];
  readonly finding: Finding | undefined;
}

export class Tester {
  private readonly app: App;
  private readonly ledger = new Ledger();
  private hasPlayed = false;

  private constructor(app: App) {
    this.app = app;
  }

  /** Opens the page, once per test. */
  static async open(): Promise<Tester> {
    recordTexts();
    const tester = new Tester(await openApp({ hash: '', first: true, moves: true, size: laptop }));
    await loadRegistries();
    return tester;
  }

  async playSeed(seed: number, steps: number): Promise<Outcome> {
    return this.play(await randomSteps(seed, steps));
  }

  /** Leaves out the steps that aren't possible. */
  playLines(lines: readonly string[]): Promise<Outcome> {
    return this.play(scriptedSteps(lines));
  }

  private async play(choose: Chooser): Promise<Outcome> {
    if (this.hasPlayed) await this.app.startOver();
    this.hasPlayed = true;
    const [visit, lines] = [new Visit(this.app, this.ledger), [] as string[]];
    this.ledger.clear();
    try {
      for (let index = 0; ; index++) {
        await visit.settle();
        await visit.check();
        const step = choose(visit, index);
        if (step === 'skip') continue;
        if (!step) break;
        lines.push(step.line);
        await (step.ownsClock ? step.run() : visit.play(step.run));
      }
      visit.speedUp();
      await visit.settle();
      await visit.check();
      await visit.askKubectl();
      return { lines, finding: undefined };
    } catch (error) {
      this.app.errors.length = 0;
      return {
        lines,
        finding: error instanceof Finding ? error : new Finding('A step runs', String((error as Error).stack)),
      };
    } finally {
      visit.end();
    }
  }

  /** Leaves out steps for as long as the same rule is broken. It plays at most `MAX_REPLAYS` times. */
  async shorten(outcome: Outcome): Promise<Outcome> {
    let [shortest, replays] = [outcome, 0];
    for (let size = Math.ceil(outcome.lines.length / 2); size > 0; size = size === 1 ? 0 : Math.ceil(size / 2))
      for (let at = 0; at < shortest.lines.length && replays++ < MAX_REPLAYS;) {
        const tried = await this.playLines(shortest.lines.toSpliced(at, size));
        if (tried.finding?.rule === outcome.finding!.rule) shortest = tried;
        else at += size;
      }
    return shortest;
  }
}

const report = ({ lines, finding }: Outcome): Error =>
  new Error(`${finding!.message}\n\nTo replay it, pass these steps to playScript:\n${lines.join('\n')}\n`);

/** Plays a seed. If the page says something false, throws with the fewest steps that it found to repeat that. */
export async function playRandomly(seed: number, steps: number): Promise<void> {
  const tester = await Tester.open();
  const outcome = await tester.playSeed(seed, steps);
  if (outcome.finding) throw report(await tester.shorten(outcome));
}

/** Plays a script that has one step on each line. Throws if the page says something false, or a step isn't possible. */
export async function playScript(script: string): Promise<void> {
  const lines = script.split('\n').flatMap((line) => line.trim() || []);
  const outcome = await (await Tester.open()).playLines(lines);
  if (outcome.finding) throw report(outcome);
  const skipped = lines.find((line, index) => outcome.lines[index] !== line);
  if (skipped) throw new Error(`This step isn't possible: ${skipped}`);
}
