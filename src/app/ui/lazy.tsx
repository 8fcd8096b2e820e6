// How the page loads code and its text on demand. `lazy` and `lazyAction` wrap `lazyModule` and handle its failure.
import { useEffect, useState, type ComponentType } from 'react';
import { loadTexts } from '../i18n/index.ts';

/** Something to download, such as a text bundle or a lazy component. `load` rejects if the download fails. */
export interface Loadable {
  load(): Promise<unknown>;
}

export interface LazyModule<T> extends Loadable {
  load(): Promise<T>;
  /** Starts the download early. A failure is reported only when the code is used. */
  prefetch(): void;
  /** Undefined until `load` has finished. */
  current(): T | undefined;
}

interface LazyOptions {
  /** Downloads that must finish along with the code, such as its own text bundle. */
  readonly needs?: readonly Loadable[];
  /** Leaves out the page's lazy text, for code that doesn't read it and that a first visit or a link waits for. */
  readonly skipsText?: boolean;
}

/** Code that downloads together with the page's lazy text and whatever else it `needs`. */
export function lazyModule<T>(download: () => Promise<T>, { needs = [], skipsText }: LazyOptions = {}): LazyModule<T> {
  let current: T | undefined;
  const load = async (): Promise<T> => {
    const [code] = await Promise.all([download(), skipsText || loadTexts(), ...needs.map((other) => other.load())]);
    return (current = code);
  };
  return { load, prefetch: () => void load().catch(() => undefined), current: () => current };
}

interface LazyComponentOptions<P> extends LazyOptions {
  /** Shown only until the code arrives. React's own `lazy` would keep it for at least 300 ms. */
  readonly Fallback?: ComponentType<P>;
}

/** A component that loads when it's first rendered. A failed download goes to the nearest error boundary. */
export function lazy<P extends object>(
  download: () => Promise<ComponentType<P>>,
  options: LazyComponentOptions<P> = {},
): ComponentType<P> & LazyModule<ComponentType<P>> {
  const module = lazyModule(download, options);
  function Lazy(props: P) {
    const [isLoaded, setLoaded] = useState(module.current() !== undefined);
    useEffect(() => {
      if (isLoaded) return;
      module.load().then(
        () => setLoaded(true),
        (error: unknown) =>
          setLoaded(() => {
            throw error;
          }),
      );
    }, [isLoaded]);
    const Component = module.current() ?? options.Fallback;
    return Component ? <Component {...props} /> : null;
  }
  return Object.assign(Lazy, module);
}

/** Tells the user that code couldn't be downloaded. */
export let reportFailure = (error: unknown): void => {
  throw error;
};

/** Sets how the user is told that an action's code couldn't be downloaded. */
export const onFailedDownload = (report: () => void): void => void (reportFailure = report);

/** A function that loads when it's first called. If the download fails, it tells the user and resolves to undefined. */
export function lazyAction<Action extends (...args: never[]) => unknown>(
  download: () => Promise<Action>,
  options?: LazyOptions,
): (...args: Parameters<Action>) => Promise<Awaited<ReturnType<Action>> | undefined> {
  const module = lazyModule(download, options);
  return async (...args): Promise<Awaited<ReturnType<Action>> | undefined> => {
    const action = await module.load().catch(reportFailure);
    return (await action?.(...args)) as Awaited<ReturnType<Action>> | undefined;
  };
}
