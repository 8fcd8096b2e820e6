import { Children, type CSSProperties, type ReactNode } from 'react';
import { useTexts } from '../../../../app/i18n/index.ts';
import { Glyph } from '../../../../app/ui/index.ts';
import './wall.css';

const MIN_COLUMNS = 3;
/** As many as fit on a 720p projector. More rows are added only when more columns would be too narrow. */
const ROWS = 5;

/** A grid with a `Tile` for each student. It fills the remaining height of a flex column, or a grid cell. */
export function Wall({ children }: { readonly children: ReactNode }) {
  const { t } = useTexts('classroom');
  const count = Children.toArray(children).length;
  const columns = Math.max(MIN_COLUMNS, Math.ceil(Math.sqrt(count)), Math.ceil(count / ROWS));
  return (
    <ul className="class-wall" aria-label={t('roster.label')} style={{ '--columns': columns } as CSSProperties}>
      {children}
    </ul>
  );
}

const GLYPHS = { ok: 'ok', warn: 'wait', bad: 'bad', idle: 'done' } as const;

interface TileProps {
  readonly name: string;
  readonly tone: keyof typeof GLYPHS;
  /** One short word. */
  readonly status: string;
  readonly isSelected: boolean;
  readonly onSelect: () => void;
  /** Up to two rows. Size them in `em`, because the font grows with the tile. */
  readonly children?: ReactNode;
}

export function Tile({ name, tone, status, isSelected, onSelect, children }: TileProps) {
  return (
    <li className={`class-tile class-tile--${tone} tone--${GLYPHS[tone]}`}>
      <button type="button" className="card" aria-pressed={isSelected} onClick={onSelect}>
        <span className="class-tile__head">
          <bdi title={name} data-numbered={/ \d+$/.test(name)}>
            {name}
          </bdi>{' '}
          <span className="class-tile__status">
            <Glyph tone={GLYPHS[tone]} />
            {status}
          </span>
        </span>{' '}
        {children}
      </button>
    </li>
  );
}
