import { contributions } from '../../feature-api/index.ts';
import { BrowserHistory } from './browser-history.ts';
import { pageParts } from './parts.ts';

/** Makes Back, Forward and reload work. Returns a function that stops this. */
export const followHistory = (): (() => void) =>
  new BrowserHistory([...pageParts, ...contributions('placeParts').flat()]).listen();
