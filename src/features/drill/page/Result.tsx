import { Glyph } from '../../../app/ui/index.ts';
import type { Label } from './labels.ts';

/** An icon and a title, with the details on lines of their own. */
export function Result({ label: { tone, title, details } }: { readonly label: Label }) {
  return (
    <span className={`drill-result tone--${tone}`}>
      <b>
        {tone !== 'done' && <Glyph tone={tone} />}
        {title}
      </b>
      {details.map((detail) => (
        <span key={detail}> {detail}</span>
      ))}
    </span>
  );
}
