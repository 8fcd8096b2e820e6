import type { Translate } from '../../i18n/index.ts';
import { shortNames } from '../../kit/names/short-names.ts';
import type { World } from '../../state/index.ts';
import type { Tone } from '../../ui/index.ts';
import type { Font } from '../drawing/model.ts';
import type { Sheet } from '../drawing/sheet.ts';
import type { Health, Namespace, Row } from './model.ts';
import type { Place } from './places.ts';
import type { Plan } from './plan.ts';

/** What the picture's buttons do. A button whose action is missing isn't drawn. */
export interface AppActions {
  readonly scale?: (row: Row, step: 1 | -1) => void;
  readonly select?: (key: string) => void;
  readonly switchPower?: (place: Place) => void;
}

export interface Painter {
  readonly sheet: Sheet;
  readonly world: World;
  readonly t: Translate<'appView'>;
  readonly actions: AppActions;
}

export type Context = Painter & Plan;

export const toneOf: Readonly<Record<Health, Tone>> = { down: 'bad', degraded: 'wait', recovered: 'ok', fine: 'ok' };

/** Shortens some of a namespace's names to a width, without their shared prefix, so that they stay distinct. */
export function labelsFor(sheet: Sheet, { prefix }: Namespace, names: readonly string[], width: number, font: Font) {
  const labels = shortNames(names, (text) => sheet.widthOf(text, font) <= width, prefix);
  return (name: string): string => labels.get(name) ?? name;
}
