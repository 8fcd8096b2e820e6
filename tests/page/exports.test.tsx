// Every link and file that the page makes of a user's work either warns about Secrets first or has none.
import { cleanup, fireEvent, screen, waitFor } from '@testing-library/react';
import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { ImportedValues } from '../../src/app/export/imported-values.ts';
import { privateDataIn } from '../../src/app/export/private-data.ts';
import { CausesPanel } from '../../src/app/panels/causes/CausesPanel.tsx';
import { scenarioDraft } from '../../src/app/shell/cluster-editor/useScenario.ts';
import { Notices } from '../../src/app/shell/Notices.tsx';
import { OpenDialog } from '../../src/app/shell/OpenDialog.tsx';
import type { PageActions } from '../../src/app/shell/palette/choice.ts';
import { SessionsDialog } from '../../src/app/shell/sessions/SessionsDialog.tsx';
import { navigate, store } from '../../src/app/state/index.ts';
import { importedSession } from '../../src/features/import/tests/imported-session.ts';
import { deckFile } from '../../src/features/slides/logic/write.ts';
import { freshSession, type SessionFile, type SimulationCommand } from '../../src/protocol/index.ts';
import { openStore } from '../harness/component.ts';
import { close, press, SECRET_LINE, SECRET_VALUE, show, showAndPress, type Exports } from '../harness/exports.tsx';
import type { Tab } from '../harness/tab.ts';

vi.setConfig({ testTimeout: 60_000 });

const MANIFEST = `apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData: {password: ${SECRET_VALUE}}\n`;

async function downloadTrace(): Promise<void> {
  await show(<CausesPanel />);
  fireEvent.keyDown(await screen.findByRole('button', { name: 'Export' }), { key: 'Enter' });
  fireEvent.click(await screen.findByRole('menuitem', { name: 'All recorded traces' }));
}

function downloadUnsaved(): Promise<void> {
  store().showSessionNotice({ about: 'not-saved', message: 'full', until: new AbortController().signal });
  return showAndPress(<Notices presenting={false} />, 'Download');
}

function downloadScenario(): Promise<void> {
  scenarioDraft.edit(`manifests: ${JSON.stringify(MANIFEST)}\n`);
  onTestFinished(() => scenarioDraft.edit(''));
  navigate({ dialog: 'topology' });
  return showAndPress(<OpenDialog actions={{} as PageActions} isNarrow />, /^(Save|Download)/);
}

const asks = 'Download anyway';
const sessions = <SessionsDialog onClose={close} />;
const ofApp: Exports = {
  'panels/causes/CausesPanel.tsx': { trace: { asks, make: downloadTrace } },
  'shell/Notices.tsx': { 'unsaved session': { asks, make: downloadUnsaved } },
  'shell/OpenDialog.tsx': { scenario: { asks, make: downloadScenario } },
  'shell/sessions/SessionRow.tsx': { 'saved session': { asks, make: () => showAndPress(sessions, /^Download:/) } },
  'shell/sessions/backup-actions.ts': { backup: { asks, make: () => showAndPress(sessions, 'Back up everything') } },
};

const ofFeatures = import.meta.glob<Exports>('../../src/features/*/tests/exports.tsx', {
  eager: true,
  import: 'exported',
});
/** By their folder in src/. */
const lists: [string, Exports][] = [
  ['app', ofApp],
  ...Object.entries(ofFeatures).map(([path, list]): [string, Exports] => [/features\/\w+/.exec(path)![0], list]),
];

test('the lists have every file that exports something', () => {
  const files = readdirSync('src', { recursive: true })
    .map((file) => String(file).replaceAll('\\', '/'))
    .filter((file) => /^(app|features)\/.*\.tsx?$/.test(file) && !/^app\/export\/|\.test\./.test(file));
  const exports = /\b(exportFile|exportLink|useShareLink)\(|<CheckedLink/;
  expect(files.filter((file) => exports.test(readFileSync(`src/${file}`, 'utf8'))).sort()).toEqual(
    lists.flatMap(([folder, list]) => Object.keys(list).map((file) => `${folder}/${file}`)).sort(),
  );
});

async function openWith(command: SimulationCommand): Promise<Tab> {
  const tab = await openStore();
  let isDone = false;
  void tab.store.act(command).then(() => (isDone = true));
  await tab.until(() => isDone && tab.store.world.object('secrets/default/db') !== undefined);
  return tab;
}

/** Returns a list that receives every download and everything that is copied. */
function watchExits(): (Blob | string)[] {
  const left: (Blob | string)[] = [];
  vi.spyOn(URL, 'createObjectURL').mockImplementation((blob) => (left.push(blob as Blob), 'blob:download'));
  vi.spyOn(HTMLAnchorElement.prototype, 'click').mockReturnValue();
  const clipboard = { writeText: async (text: string) => void left.push(text) };
  vi.stubGlobal('navigator', Object.create(navigator, { clipboard: { value: clipboard }, userAgent: { value: '' } }));
  onTestFinished(() => {
    vi.restoreAllMocks();
    vi.unstubAllGlobals();
    navigate({ dialog: null });
  });
  return left;
}

const browserTestsOf = (folder: string): string =>
  readdirSync(`src/${folder}/tests/browser`)
    .filter((file) => file.endsWith('.test.ts'))
    .map((file) => readFileSync(`src/${folder}/tests/browser/${file}`, 'utf8'))
    .join('');

test.each(lists)('no link or file of %s has a Secret before the user agrees', async (folder, list) => {
  await import('../../src/app/export/confirm-export.tsx');
  const tab = await openWith({ type: 'kubectl', line: SECRET_LINE });
  store().deck.add({ atUs: 1, name: 'Mine' });
  const left = watchExits();
  const hasLeft = (): boolean =>
    left.length > 0 || /[#;&](z|md|homework|handin)=|link="|<svg[^>]*qr/.test(document.body.innerHTML);
  for (const [name, one] of Object.values(list).flatMap((ofFile) => Object.entries(ofFile))) {
    if ('browserTest' in one) {
      expect(browserTestsOf(folder).includes(one.browserTest), name).toBe(true);
      continue;
    }
    await one.make(tab);
    if ('asks' in one) {
      await waitFor(() => expect(screen.queryByRole('button', { name: one.asks }), name).not.toBeNull());
      expect(hasLeft(), name).toBe(false);
      await press(one.asks);
    }
    await waitFor(() => expect(hasLeft(), name).toBe(true));
    if ('is' in one) {
      const content = await new Blob(left).text();
      expect(content, name).toMatch(one.is);
      expect(content, name).not.toMatch(new RegExp(`${SECRET_VALUE}|${btoa(SECRET_VALUE)}`));
    }
    cleanup();
    left.length = 0;
  }
});

describe('the check', () => {
  const deckOf = (session: SessionFile): string => deckFile([{ atUs: 1, name: 'Mine' }], session, 'en');
  const sessionWith = (command: SimulationCommand): SessionFile => ({
    ...freshSession(),
    seed: 'other',
    commands: [{ atUs: 1, command }],
  });
  const pod =
    '{apiVersion: v1, kind: Pod, metadata: {name: api}, spec: {containers: [{name: api, image: acme/api, env: [{name: DB, value: private-url}]}]}}';

  test('finds Secrets and imported values in sessions, decks and manifests, but not placeholders', async () => {
    const { store, until } = await openStore();
    const imported = importedSession(`${pod}\n---\n${MANIFEST}`);
    for (const write of [JSON.stringify, deckOf]) {
      const check = (session: SessionFile) => privateDataIn([write(session)]);
      expect(await check(sessionWith({ type: 'kubectl', line: 'get secrets' }))).toBeUndefined();
      expect(await check(sessionWith({ type: 'apply', manifest: 'apiVersion: v1\nkind: Secret' }))).toEqual({
        secrets: [],
        hasImportedValues: false,
      });
      expect(await check(imported)).toEqual({ secrets: undefined, hasImportedValues: true });
      expect(await check(new ImportedValues(imported).hideIn(imported))).toBeUndefined();
    }
    expect(await privateDataIn([pod])).toBeUndefined();
    store.start(imported);
    await until(() => store.session.file.seed === imported.seed && store.world.ownPods.keys('').length > 0);
    expect(await privateDataIn([pod])).toEqual({ secrets: undefined, hasImportedValues: true });
  });

  test('finds a Secret that only the cluster knows about, and one in a trace', async () => {
    await openWith({ type: 'terminal', terminal: 'page', input: 'K=secret; kubectl create $K generic db\n' });
    expect(await privateDataIn([deckOf(store().session.file)])).toMatchObject({ secrets: ['default/db'] });
    await openWith({ type: 'kubectl', line: SECRET_LINE });
    const { json } = await store().session.ask({ about: 'trace', fromUs: 0, toUs: store().playback.getState().nowUs });
    expect(await privateDataIn([json])).toMatchObject({ secrets: ['default/db'] });
  });

  test("finds a Secret's value in a text that doesn't mention Secrets", async () => {
    await openWith({ type: 'kubectl', line: `${SECRET_LINE} --from-literal=port=5432` });
    for (const value of [SECRET_VALUE, btoa(SECRET_VALUE)])
      expect(await privateDataIn([`run db --env=A=${value}`])).toMatchObject({ secrets: ['default/db'] });
    expect(await privateDataIn(['db password 5432'])).toBeUndefined();
  });
});
