// While the stage shows a step's moment, only that step is marked, and the guide keeps the present.
import { listedSteps } from '../../src/app/kit/steps/steps.ts';
import { isPast, store } from '../../src/app/state/index.ts';
import { agree } from './finding.ts';
import { statusElement, type Screen } from './screen.ts';

const RULE = "A step's moment shows only that step";

const textsOf = (selector: string): string[] => [...document.querySelectorAll(selector)].map((one) => one.textContent);

export class StepMoments {
  /** What the guide said when the moments of the current visit began. */
  private held: { readonly action: object; readonly guide: string } | undefined;

  check({ guide }: Screen): void {
    const { moment } = store().stepView;
    if (!moment) return void (this.held = undefined);
    const { action, number, atUs } = moment;
    const playback = store().playback.getState();
    agree(RULE, 'the time', [isPast(playback), playback.playheadUs], [true, atUs]);
    agree(RULE, 'the guide', statusElement() !== null, true);
    agree(RULE, 'the selected step', textsOf('.account__steps [aria-pressed=true]'), [String(number)]);
    const done = textsOf('.account__steps li').length - textsOf('.account__steps li[data-state=next]').length;
    agree(RULE, 'the steps that have happened are listed', done >= listedSteps(action).length, true);
    const others = textsOf('#stage .step-number').filter((text) => text !== String(number));
    agree(RULE, 'other numbers on the stage', others, []);
    if (this.held?.action !== action) this.held = { action, guide };
    agree(RULE, "the guide's text", guide, this.held.guide);
  }
}
