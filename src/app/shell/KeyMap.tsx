import { useTexts } from '../i18n/index.ts';
import { Button } from '../ui/Button.tsx';
import { Dialog } from '../ui/Dialog.tsx';
import './key-map.css';

type KeyPlace = 'anywhere' | 'timeline' | 'steps' | 'stage' | 'rail' | 'presenting' | 'manifest' | 'terminal';
const SPACE = 'Space';
/** All keyboard shortcuts, grouped by where they work. */
const MAP: Readonly<Record<KeyPlace, Readonly<Record<string, readonly string[]>>>> = {
  anywhere: {
    play: [SPACE],
    step: ['.'],
    next: [','],
    skip: ['W'],
    undo: ['Ctrl Z', '⌘ Z'],
    redo: ['Ctrl Shift Z', '⌘ ⇧ Z'],
    mark: ['B'],
    message: ['M'],
    terminal: ['`'],
    palette: ['Ctrl K', '⌘ K'],
    present: ['F'],
    text: ['T'],
    map: ['?'],
  },
  timeline: { tenth: ['←', '→'], second: ['Shift ←', 'Shift →'], start: ['Home'], present: ['End'] },
  steps: { move: ['←', '↑', '↓', '→'], leave: ['Esc'] },
  stage: {
    walk: ['←', '↑', '↓', '→'],
    inspect: [SPACE],
    inside: ['Enter'],
    power: ['P'],
    delete: ['Delete'],
    menu: ['Shift F10'],
    many: ['Shift Enter', 'Shift ⬚'],
    into: ['Shift ↓'],
    out: ['Shift ↑'],
    frame: ['Shift ⬚'],
  },
  rail: { tabs: ['↑', '↓'], open: ['Enter', SPACE], targets: ['↑', '↓'], back: ['Esc'] },
  presenting: {
    start: ['F5'],
    forward: ['Page Down', '→', '↓'],
    back: ['Page Up', '←', '↑'],
    jump: ['12 Enter', 'Home', 'End'],
    overview: ['O'],
    pause: ['K', SPACE],
    again: ['R'],
    notes: ['N'],
    vote: ['V'],
    blank: ['.', 'B'],
    spotlight: ['S'],
    laser: ['L'],
    code: ['Q'],
    leave: ['Esc'],
  },
  manifest: { apply: ['Ctrl Enter', '⌘ Enter'], leave: ['Esc', 'Tab'] },
  terminal: {
    complete: ['Tab'],
    before: ['↑', '↓'],
    search: ['Ctrl R'],
    interrupt: ['Ctrl C'],
    end: ['Ctrl D'],
    clear: ['Ctrl L'],
    tab: ['Alt T', 'Alt W'],
    switch: ['Alt Page Up', 'Alt Page Down'],
    leave: ['Esc', 'Tab'],
  },
};

/** The keyboard shortcuts dialog. */
export function KeyMap({ onClose }: { readonly onClose: () => void }) {
  const { t } = useTexts('shell');
  return (
    <Dialog open wide onClose={onClose} title={t('keyMap')}>
      <div className="key-map">
        {(Object.keys(MAP) as KeyPlace[]).map((place) => (
          <section key={place}>
            <h3 className="key-map__place">{t(`keyPlaces.${place}`)}</h3>
            <dl>
              {Object.entries(MAP[place]).map(([what, keys]) => (
                <div key={what} className="key-map__row">
                  <dt>{t(`keys.${place}.${what}` as 'keys.anywhere.play')}</dt>
                  <dd>
                    {keys.map((key) => (
                      <kbd key={key}>{key}</kbd>
                    ))}
                  </dd>
                </div>
              ))}
            </dl>
          </section>
        ))}
      </div>
      <div className="dialog__buttons">
        <Button onClick={onClose}>{t('close')}</Button>
      </div>
    </Dialog>
  );
}
