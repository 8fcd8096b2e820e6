import type { ReactNode } from 'react';
import { manualUrl, type ManualPlace } from './manual.ts';

/** Opens a place in the manual in another tab. */
export function ManualLink({ place, children }: { readonly place: ManualPlace; readonly children: ReactNode }) {
  return (
    <a className="link" href={manualUrl(place)} target="_blank" rel="noreferrer">
      {children}
    </a>
  );
}
