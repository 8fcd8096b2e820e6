import { useEffect, useRef, useState } from 'react';
import { useTexts } from '../../../../app/i18n/index.ts';
import { commandLines, keyOf, takesKey, useKeyBindings } from '../../../../app/ui/index.ts';
import { store } from '../../../../app/state/index.ts';

/** What a clicker's blank button sends, depending on the model. */
const BLANK_KEYS = ['.', 'b'];
/** On an empty command line, a blank key that nothing follows for this long wasn't the start of a command. */
const ALONE_MS = 700;
const BACKSPACE = '\u007f';

/** Blanks the screen for a clicker's blank button, until the next key press or click. */
export function Blank() {
  // `retype` puts back the character that was taken from a command line.
  const [blank, setBlank] = useState<{ readonly retype?: () => void }>();
  const timer = useRef<number>(undefined);
  useEffect(() => () => clearTimeout(timer.current), []);
  const press = (event: KeyboardEvent): boolean => {
    clearTimeout(timer.current);
    if (blank || !BLANK_KEYS.includes(keyOf(event)) || !takesKey(event)) return false;
    const line = commandLines.get(event.target!);
    if (line?.input !== '') return false;
    const blankIfAlone = (): void => {
      if (line.input !== event.key) return;
      line.press(BACKSPACE);
      setBlank({ retype: () => line.press(event.key) });
    };
    timer.current = window.setTimeout(blankIfAlone, ALONE_MS);
    return false;
  };
  useKeyBindings('overlay', { '*': press });
  // The guide comes first, where B can be an answer.
  useKeyBindings('presenting', Object.fromEntries(BLANK_KEYS.map((key) => [key, () => setBlank({})])));
  return blank && <BlankScreen retype={blank.retype} onEnd={() => setBlank(undefined)} />;
}

/** Pauses a slide's change, which nobody could see. Returns the function that resumes it. */
function holdChange(): (() => void) | undefined {
  const { state } = store().deck;
  if (state.getState().change !== 'playing') return undefined;
  state.setState({ change: 'paused' });
  return () => state.setState(({ change }) => ({ change: change && 'playing' }));
}

interface BlankScreenProps {
  readonly retype: (() => void) | undefined;
  readonly onEnd: () => void;
}

function BlankScreen({ retype, onEnd }: BlankScreenProps) {
  const { t } = useTexts('presenter');
  useEffect(holdChange, []);
  useKeyBindings('overlay', {
    '*': (event) => {
      onEnd();
      // Someone who was only typing slowly loses nothing.
      if (!retype || event.key.length > 1 || BLANK_KEYS.includes(keyOf(event))) return true;
      retype();
      return false;
    },
  });
  return <button type="button" className="blank" aria-label={t('endBlank')} onClick={onEnd} />;
}
