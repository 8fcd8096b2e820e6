import { contributions } from '../../registry/feature/index.ts';
import { raisePane } from '../../state/index.ts';
import { BrowserHistory } from './browser-history.ts';
import { pageParts } from './parts.ts';
import { entryIn } from './place.ts';

/** Makes Back, Forward and reload work. Returns a function that stops this. */
export function followHistory(): () => void {
  // The rail's tab is a stored setting, but it's in front only where the user had it open.
  if (entryIn(history.state)?.open['rail']) raisePane('rail');
  return new BrowserHistory([...pageParts, ...contributions('placeParts').flat()]).listen();
}
