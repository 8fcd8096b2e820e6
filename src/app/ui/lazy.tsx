import { useEffect, useState, type ComponentType } from 'react';
import { loadTexts } from '../i18n/index.ts';

/**
 * A component that loads its code, and the lazy text namespaces, when it is first rendered. `Fallback` is shown only
 * until then; React's own `lazy` would keep it for at least 300 ms. A failed download goes to the nearest error
 * boundary.
 */
export const lazy = <P extends object>(
  load: () => Promise<ComponentType<P>>,
  Fallback?: ComponentType<P>,
): ComponentType<P> => lazyWithoutTexts(async () => (await Promise.all([load(), loadTexts()]))[0], Fallback);

/** Like `lazy`, for a component that every visit renders. It must not read the lazy text namespaces. */
export function lazyWithoutTexts<P extends object>(
  load: () => Promise<ComponentType<P>>,
  Fallback?: ComponentType<P>,
): ComponentType<P> {
  let Shown: ComponentType<P> | undefined;
  return function Lazy(props: P) {
    const [isThere, arrive] = useState(Shown !== undefined);
    useEffect(() => {
      if (isThere) return;
      let isWanted = true;
      load().then(
        (component) => {
          Shown = component;
          if (isWanted) arrive(true);
        },
        (error: unknown) => {
          if (isWanted)
            arrive(() => {
              throw error;
            });
        },
      );
      return () => void (isWanted = false);
    }, [isThere]);
    const Component = Shown ?? Fallback;
    return Component ? <Component {...props} /> : null;
  };
}
