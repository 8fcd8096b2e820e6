import type { ReactNode } from 'react';
import './teach.css';

interface TeachSectionProps {
  readonly icon: ReactNode;
  readonly title: string;
  readonly text: string;
  /** Its actions. */
  readonly children: ReactNode;
}

/** One way to teach, in the Teach panel. */
export function TeachSection({ icon, title, text, children }: TeachSectionProps) {
  return (
    <div className="teach" role="group" aria-label={title}>
      <h2>
        {icon}
        {title}
      </h2>
      <p>{text}</p>
      <div className="teach__actions">{children}</div>
    </div>
  );
}
