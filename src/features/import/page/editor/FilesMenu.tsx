import { useRef } from 'react';
import { useStore } from 'zustand';
import { compact } from '../../../../app/guide/document/model.ts';
import { type Translate, useLanguage, useTexts } from '../../../../app/i18n/index.ts';
import { draftLabel } from '../../../../app/panels/editor/EarlierDrafts.tsx';
import { applyManifest } from '../../../../app/shell/files/apply-manifest.ts';
import { copyToHome } from '../../../../app/shell/files/drop-target.ts';
import { type OpenCluster, returnToCluster } from '../../../../app/state/activities/activity-switch.ts';
import { store } from '../../../../app/state/index.ts';
import { whenLoaded } from '../../../../app/state/time/waiting.ts';
import { Button, Icon, Menu, type MenuItem } from '../../../../app/ui/index.ts';
import type { ImportFile } from '../../logic/types.ts';
import type { StorableFile } from '../../logic/user-files/storable.ts';
import { filesIn } from './bundle.ts';
import { EXAMPLES } from './examples.ts';
import { addFile, draft, isBlank, ownFiles, type OwnFiles, replaceFiles, withoutSecrets } from './files.ts';
import { copyToTerminal, openFiles } from './open-files.ts';
import { openRun, runNewFiles, runState } from './run.ts';
import { exportFile } from '../../../../app/export/exports.ts';

type Texts = Translate<'ownYaml'>;

const open = (files: readonly ImportFile[], isExample = false): void => (
  replaceFiles({ files, active: '' }, isExample),
  runNewFiles()
);

export const exampleItems = (t: Texts) =>
  (['working', 'stuck', 'failing'] as const).map((id) => ({
    id,
    label: t(`examples.${id}`),
    onSelect: () => open(EXAMPLES[id], true),
  }));

async function applyTo(cluster: OpenCluster, files: readonly ImportFile[]): Promise<void> {
  await returnToCluster(store(), cluster);
  await whenLoaded(store());
  if (!openRun())
    await applyManifest(files.map(({ path }) => path).join(' '), files.map(({ text }) => text).join('\n---\n'));
}

/** What goes into a session has no Secret values. A chart's own files were never in the editor, and are copied whole. */
function handOverItems(own: OwnFiles, t: Texts): MenuItem[] {
  const { previous } = runState.getState();
  const isUnreadable = own.unsaved === 'invalid' || own.unsaved === 'large';
  const item = (id: 'toTerminal' | 'toPrevious', run: (files: readonly ImportFile[]) => unknown): MenuItem => ({
    id,
    label: t(`menu.${id}`, { name: previous?.session.topology.name ?? '' }),
    description: t(isUnreadable ? 'menu.unreadable' : 'menu.withoutSecrets'),
    disabled: isUnreadable || own.files.length === 0,
    onSelect: () => compact(withoutSecrets(own.files)).forEach(run),
  });
  return compact<MenuItem>(
    own.sources
      ? { id: 'sources', label: t('menu.sourcesToTerminal'), onSelect: () => copyToHome(own.sources!.dropped) }
      : item('toTerminal', copyToTerminal),
    previous && openRun() && item('toPrevious', (files) => applyTo(previous, files)),
  );
}

/** After a reload, the text has placeholders, which must not overwrite the user's real Secrets unnoticed. */
function download({ path, text, isRedacted }: StorableFile, t: Texts): void {
  const name = path.split('/').at(-1)!;
  if (isRedacted)
    void exportFile(`without-secrets-${name.replace(/\.json$/, '.yaml')}`, `# ${t('notes.restore')}\n${text}`);
  else void exportFile(name, text);
}

/** Opens, adds and removes files, and lists the examples and the earlier drafts. */
export function FilesMenu({ active }: { readonly active: StorableFile | undefined }) {
  const { t } = useTexts('ownYaml');
  const language = useLanguage();
  const own = useStore(ownFiles);
  const earlier = useStore(draft.state, (state) => state.earlier);
  const input = useRef<HTMLInputElement>(null);
  const adds = useRef(false);
  const choose = (id: 'open' | 'folder' | 'add'): void => {
    adds.current = id === 'add';
    Object.assign(input.current!, { webkitdirectory: id === 'folder', value: '' }).click();
  };
  const close = (): void => replaceFiles({ ...own, files: own.files.filter((file) => file !== active) });
  const items = compact<MenuItem>(
    ...(['open', 'folder', 'add'] as const).map((id) => ({ id, label: t(`menu.${id}`), onSelect: () => choose(id) })),
    active &&
      active.text !== '' && {
        id: 'download',
        label: t('menu.download', { path: active.path }),
        ...(active.isRedacted && { description: t('menu.withoutSecrets') }),
        onSelect: () => download(active, t),
      },
    { id: 'new', label: t('menu.new'), onSelect: addFile },
    active &&
      own.files.length > 1 &&
      !own.sources && { id: 'close', label: t('menu.close', { path: active.path }), onSelect: close },
    !isBlank(own) && { id: 'clear', label: t('menu.clear'), onSelect: () => open(filesIn('')) },
    ...(isBlank(own) ? [] : handOverItems(own, t)),
    { kind: 'label', id: 'examples', label: t('examples.title') },
    ...exampleItems(t),
    earlier.length > 0 && { kind: 'label', id: 'drafts', label: t('menu.drafts') },
    ...earlier.map((one) => ({
      id: one.id,
      label: draftLabel(one, language),
      onSelect: () => (open(filesIn(one.text)), draft.restore(draft.text)),
    })),
  );
  return (
    <>
      <Menu items={items}>
        <Button>
          {t('menu.title')}
          <Icon name="chevronDown" />
        </Button>
      </Menu>
      <input
        ref={input}
        type="file"
        multiple
        hidden
        onChange={({ target }) => void openFiles([...target.files!], adds.current)}
      />
    </>
  );
}
