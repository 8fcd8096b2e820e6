import { splitObjectKey } from '../../read-cluster/objects.ts';
import type { StoreOptions } from './store-options.ts';
import { Store } from './store.ts';

let page: Store | undefined;

/** Creates the page's store. Call this once, before the first render. */
export function createAppStore(options: StoreOptions): Store {
  return (page = new Store(options));
}

/** Returns the page's store. */
export function store(): Store {
  if (!page) throw new Error('Call createAppStore first.');
  return page;
}

/** Opens a view, a mode or a dialog in the page's store. */
export const navigate: Store['navigate'] = (destination, options) => store().navigate(destination, options);

/**
 * Whether the app or system settings ask for reduced motion. Doesn't read styles, which would force a recalculation.
 */
export const isStill = (): boolean =>
  store().settings.getState().motion === 'reduced' || matchMedia('(prefers-reduced-motion: reduce)').matches;

/** The namespace of commands that don't name one. In a class's shared cluster, it is the student's own. */
export function currentNamespace(): string {
  const view = page?.options.feed?.getState().class;
  return view?.role === 'student' && page!.session.isServed ? view.student.id : 'default';
}

/** Whether to offer changes to an object or actor. In a class, a student has only their namespace. */
export function mayChange(key: string): boolean {
  if (!page?.playback.getState().isLocked) return true;
  const view = page.options.feed?.getState().class;
  return view?.role === 'student' && splitObjectKey(key).namespace === view.student.id;
}

/** kubectl's ` -n NAME` flag, or '' if the command doesn't need it. */
export const namespaceFlag = (namespace: string): string =>
  namespace === '' || namespace === currentNamespace() ? '' : ` -n ${namespace}`;
