// What is on the screen, and the checks that hold for any of it.
import { expect } from 'vitest';
import { status } from '../../src/app/i18n/en/status.ts';
import { translate } from '../../src/app/i18n/index.ts';
import { store } from '../../src/app/state/index.ts';
import { Finding } from './finding.ts';
import { saidIn, textOf } from './texts.ts';

/** The text of each part of the page, or '' if it isn't shown. */
export interface Screen {
  readonly page: string;
  readonly guide: string;
  readonly stage: string;
  readonly inspector: string;
}

const partOf = (selector: string): string => [...document.querySelectorAll(selector)].map(textOf).join('\n');

/** The guide's status. Null while the guide shows something else, such as a lesson. */
export function statusElement(): Element | null {
  // With a renamed key, no status would ever be found, and so none would be checked.
  expect(status).toHaveProperty('label');
  return document.querySelector(`.guide__document[aria-label="${translate('status')('label')}"]`);
}

export const readScreen = (): Screen => ({
  page: partOf('body'),
  guide: statusElement() ? textOf(statusElement()!) : '',
  stage: partOf('#stage'),
  inspector: partOf('.inspector'),
});

/** What JavaScript and the templates leave where a value is missing, with the words around it. */
const LEFTOVER = /.{0,40}(\bundefined\b|\bNaN\b|\bInfinity\b|\[object \w+\]|\{\{\w+\}\}).{0,40}/;

/** `errors` are those of the console. */
export function checkScreen({ page }: Screen, errors: readonly string[]): void {
  const failed = document.querySelector('.failed-part');
  if (failed) throw new Finding('No error boundary appears', failed.textContent);
  if (errors.length > 0) throw new Finding('The page logs no error', errors[0]!.slice(0, 1_000));
  const crash = store()
    .notices.getState()
    .notices.find(({ key }) => key.startsWith('crashed') || key === 'astray');
  if (crash) throw new Finding('The simulation replays without a crash', JSON.stringify(crash));
  const [leftover] = LEFTOVER.exec(page) ?? [];
  if (leftover) throw new Finding('No value is missing', leftover);
  // A text may be formatted and never shown. A single word of it is likely to be somewhere on the page all the same.
  const [incomplete] = saidIn(page, ({ gap, text, key }) => gap && (text.includes(' ') || key.endsWith(text)));
  if (incomplete) throw new Finding('No value is missing', `${incomplete.gap}: "${incomplete.text}"`);
}
