import { KeyboardOff } from 'lucide-react';
import { useTexts } from '../i18n/index.ts';
import { Button } from '../ui/index.ts';
import './touch-keys.css';

/** The keys that a phone's keyboard lacks, or keeps on another page. */
const FACES = {
  interrupt: '^C',
  complete: 'Tab',
  outdent: '⇤',
  indent: '⇥',
  colon: ':',
  hyphen: '-',
  slash: '/',
  up: '↑',
  down: '↓',
  left: '←',
  right: '→',
  done: <KeyboardOff size={18} aria-hidden="true" />,
} as const;

/** What each key does, in the order in which they are shown. `done` closes the keyboard. */
export type TouchKeyActions = Readonly<Partial<Record<keyof typeof FACES, () => void>>>;

/** The keys that type their own sign. */
export const signKeys = (type: (text: string) => void): TouchKeyActions =>
  Object.fromEntries((['colon', 'hyphen', 'slash'] as const).map((id) => [id, () => type(FACES[id])]));

/** A row of extra keys for touch screens. They leave the focus where it is, or the keyboard would close and reopen. */
export function TouchKeys({ keys }: { readonly keys: TouchKeyActions }) {
  const { t } = useTexts('panels');
  return (
    <div className="touch-keys" role="toolbar" aria-label={t('keys.label')}>
      {(Object.keys(keys) as (keyof TouchKeyActions)[]).map((id) => (
        <Button
          key={id}
          aria-label={t(`keys.${id}`)}
          onMouseDown={(event) => event.preventDefault()}
          onClick={keys[id]}
        >
          {FACES[id]}
        </Button>
      ))}
    </div>
  );
}
