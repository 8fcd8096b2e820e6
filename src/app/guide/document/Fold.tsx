import { useEffect, useRef, useState, type MouseEventHandler, type ReactNode } from 'react';
import { useTexts } from '../../i18n/index.ts';
import { watchSize } from '../../ui/watch-size.ts';

interface FoldProps {
  /** The code in `children`. */
  readonly text: string;
  readonly onClick: MouseEventHandler;
  readonly children: ReactNode;
}

/** About how many characters of code fit on a line of the column. */
const COLUMNS = 36;
/** Code with fewer lines is never folded. */
const MIN_LINES = 6;

/** A code block that gives up its last lines when the step needs the room, with a button that shows them. */
export function Fold({ text, onClick, children }: FoldProps) {
  const { t } = useTexts('guide');
  const ref = useRef<HTMLDivElement>(null);
  const [isClipped, setClipped] = useState(false);
  const [isOpen, setOpen] = useState(false);
  useEffect(() => {
    const box = ref.current!;
    // Only padding is lost if a few pixels are cut off.
    return watchSize(box, () => setClipped(box.firstElementChild!.clientHeight > box.clientHeight + 6));
  }, []);
  const lines = text.split('\n').reduce((sum, line) => sum + Math.ceil(line.length / COLUMNS), 0);
  const state = isOpen ? 'is-open' : lines < MIN_LINES ? '' : 'is-foldable';
  return (
    <div ref={ref} className={`guide__fold ${state}`} onClick={onClick}>
      {children}
      {(isClipped || isOpen) && (
        <button type="button" className="link" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
          {t(isOpen ? 'fold' : 'unfold')}
        </button>
      )}
    </div>
  );
}
