import type { ReactNode } from 'react';
import './teach.css';

/** A folded section below the running order, in the Teach panel. */
export function TeachSection({ title, children }: { readonly title: string; readonly children: ReactNode }) {
  return (
    <details className="teach" aria-label={title}>
      <summary>{title}</summary>
      <div className="teach__actions">{children}</div>
    </details>
  );
}
