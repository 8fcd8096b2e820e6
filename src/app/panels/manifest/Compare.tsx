import { MergeView } from '@codemirror/merge';
import { yaml } from '@codemirror/lang-yaml';
import { EditorState } from '@codemirror/state';
import { EditorView, lineNumbers } from '@codemirror/view';
import { useEffect, useRef, useState } from 'react';
import { useTexts } from '../../i18n/index.ts';
import { store } from '../../state/index.ts';
import { Dialog } from '../../ui/Dialog.tsx';
import { Button } from '../../ui/index.ts';
import { look } from '../editor/look.ts';

interface Sides {
  readonly live: string;
  readonly wanted: string;
  readonly found: number;
}

/** What applying a manifest would change: the cluster's objects on the left, the manifest's on the right. */
export function Compare({ manifest, onClose }: { readonly manifest: string; readonly onClose: () => void }) {
  const { t } = useTexts('panels');
  const [sides, setSides] = useState<Sides>();
  useEffect(() => {
    let here = true;
    store()
      .session.ask({ about: 'live', manifest })
      .then((answer) => here && setSides(answer))
      .catch(() => here && onClose());
    return () => void (here = false);
  }, [manifest, onClose]);
  const equal = sides !== undefined && sides.live === sides.wanted;
  return (
    <Dialog
      open
      onClose={onClose}
      title={t('manifest.compareTitle')}
      text={equal ? t('manifest.same') : sides?.found === 0 ? t('manifest.allNew') : t('manifest.compareText')}
    >
      {sides && !equal && <Merge sides={sides} />}
      <div className="dialog__buttons">
        <Button onClick={onClose}>{t('manifest.closeCompare')}</Button>
      </div>
    </Dialog>
  );
}

function Merge({ sides }: { readonly sides: Sides }) {
  const { t } = useTexts('panels');
  const place = useRef<HTMLDivElement>(null);
  const [left, right] = [t('manifest.inCluster'), t('manifest.inManifest')];
  useEffect(() => {
    const side = (doc: string, label: string) => ({
      doc,
      extensions: [
        yaml(),
        lineNumbers(),
        look,
        EditorState.readOnly.of(true),
        EditorView.lineWrapping,
        EditorView.contentAttributes.of({
          'aria-label': label,
          role: 'textbox',
          'aria-multiline': 'true',
          'aria-readonly': 'true',
          tabindex: '0',
        }),
      ],
    });
    const view = new MergeView({
      parent: place.current!,
      a: side(sides.live, left),
      b: side(sides.wanted, right),
      highlightChanges: true,
      gutter: true,
      collapseUnchanged: { margin: 3, minSize: 8 },
    });
    return () => view.destroy();
  }, [sides, left, right]);
  return (
    <div className="card compare">
      <div className="compare__heads" aria-hidden="true">
        <span>{left}</span>
        <span>{right}</span>
      </div>
      <div className="compare__sides" ref={place} />
    </div>
  );
}
