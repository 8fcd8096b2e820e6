import { Compartment } from '@codemirror/state';
import { type EditorView, ViewPlugin } from '@codemirror/view';
import { useEffect, useRef, useState } from 'react';
import { translate } from '../../i18n/index.ts';
import { keep, kept } from '../../state/storage/local-storage.ts';
import { type ViCommand, viKeys, type ViMode } from './vi.ts';
import { lineWrapping } from '../editor/line-wrapping.ts';

/** `on` or `off` once the user has used the switch. */
const STORAGE_KEY = 'kubeglass.viKeys';

/** Connects one editor to the vi keys, which can be turned on and off without losing the cursor or the undo history. */
function createSwitch(
  isOn: boolean,
  onMode: (mode: ViMode | undefined) => void,
  onCommand: (command: ViCommand) => void,
) {
  const compartment = new Compartment();
  const keys = viKeys({ onMode, onCommand, promptLabel: translate('textEditor')('command') });
  let view: EditorView | undefined;
  return {
    extensions: [
      // Validation errors appear as long lines at the top of the text.
      lineWrapping,
      compartment.of(isOn ? keys : []),
      ViewPlugin.define((own) => ((view = own), {})),
    ],
    turn(on: boolean): void {
      view?.dispatch({ effects: compartment.reconfigure(on ? keys : []) });
      if (!on) onMode(undefined);
    },
  };
}

/** vi opens in normal mode unless the user has used the switch. A touch screen's keyboard has no Esc key for it. */
function startsOn(isVi: boolean): boolean {
  const chosen = kept(STORAGE_KEY);
  return chosen === 'on' || (chosen !== 'off' && isVi && !matchMedia('(pointer: coarse)').matches);
}

/** The state of an editor's vi keys. `mode` is undefined while they're off. */
export function useViKeys(isVi: boolean, onCommand: (command: ViCommand) => void) {
  const [mode, setMode] = useState<ViMode>();
  const latest = useRef(onCommand);
  useEffect(() => {
    latest.current = onCommand;
  });
  const [editor] = useState(() => createSwitch(startsOn(isVi), setMode, (command) => latest.current(command)));
  const choose = (on: boolean): void => {
    keep(STORAGE_KEY, on ? 'on' : 'off');
    editor.turn(on);
  };
  return { extensions: editor.extensions, mode, choose };
}
