// Every link and file that the page makes of a user's work, with a check that it warns about Secrets first.
import { act, cleanup, fireEvent, render, screen, waitFor } from '@testing-library/react';
import { readdirSync, readFileSync } from 'node:fs';
import type { ReactNode } from 'react';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { ImportedValues } from '../../src/app/export/imported-values.ts';
import { privateDataIn } from '../../src/app/export/private-data.ts';
import { scenarioDraft } from '../../src/app/shell/cluster-editor/useScenario.ts';
import { Notices } from '../../src/app/shell/Notices.tsx';
import { OpenDialog } from '../../src/app/shell/OpenDialog.tsx';
import type { PageActions } from '../../src/app/shell/palette/choice.ts';
import { SessionsDialog } from '../../src/app/shell/sessions/SessionsDialog.tsx';
import { setPage, store } from '../../src/app/state/index.ts';
import { ClassCode } from '../../src/features/classroom/page/poll/ClassCode.tsx';
import { HandIn } from '../../src/features/homework/page/HandIn.tsx';
import { HandOut } from '../../src/features/homework/page/HandOut.tsx';
import { chooseOriginal, original } from '../../src/features/homework/page/original.ts';
import { homeworkTexts } from '../../src/features/homework/text/index.ts';
import { lessonFor } from '../../src/features/lesson/logic/student.ts';
import { addOwnLesson } from '../../src/features/lesson/page/course/own-lessons.ts';
import { loadLesson } from '../../src/features/lesson/page/course/load.ts';
import { CopyLink, Download } from '../../src/features/lesson/page/editor/Actions.tsx';
import { drafts } from '../../src/features/lesson/page/editor/drafts.ts';
import { editorTexts } from '../../src/features/lesson/text/index.ts';
import { EmbedFields } from '../../src/features/share/page/EmbedFields.tsx';
import { ShareDialog } from '../../src/features/share/page/ShareDialog.tsx';
import { deckFile } from '../../src/features/slides/logic/write.ts';
import { editDeck, saveDeck } from '../../src/features/slides/page/deck-file.ts';
import { freshSession, type SessionFile, type SimulationCommand } from '../../src/protocol/index.ts';
import { openStore } from '../harness/component.ts';
import { importedSession } from '../../src/features/import/tests/imported-session.ts';
import { lessonFrom, webLesson } from '../harness/lessons.ts';

vi.setConfig({ testTimeout: 60_000 });

const LINE = 'create secret generic db --from-literal=password=made-up';
const MANIFEST = 'apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData: {password: made-up}\n';
const plainLesson = webLesson(['Read'], ['End']);
const secretLesson = webLesson(['Read', `setup: kubectl ${LINE}`], ['End']);
const patiently = { timeout: 20_000 };
const close = (): void => {};

async function press(name: string | RegExp): Promise<void> {
  const button = await screen.findByRole('button', { name }, patiently);
  await act(async () => fireEvent.click(button));
}

const show = async (view: ReactNode): Promise<void> => await act(async () => void render(view));
const showAndPress = (view: ReactNode, name: string | RegExp) => show(view).then(() => press(name));

function handOut(): ReactNode {
  chooseOriginal({ source: secretLesson, translation: '' });
  return <HandOut />;
}

function handIn(): ReactNode {
  const lesson = lessonFor(lessonFrom(plainLesson), 'Ada');
  const commands = [...lesson.session.commands, ...store().session.file.commands];
  const work = { name: 'Ada', commands, nowUs: 0, visits: [], answers: {}, hints: {}, seconds: 0 };
  return <HandIn lesson={lesson} work={work} violation={undefined} />;
}

async function embedLesson(): Promise<void> {
  const lesson = addOwnLesson('web', { source: secretLesson });
  const { text } = (await loadLesson(lesson))!;
  store().activity.enter({ activity: { kind: 'lesson', lesson, isOwn: true }, isOpen: () => true });
  await show(<EmbedFields seenUs={null} included={{}} />);
  fireEvent.keyDown(await screen.findByRole('combobox', { name: 'Opens' }, patiently), { key: 'Enter' });
  fireEvent.keyDown(await screen.findByRole('option', { name: `Lesson: ${text.title}` }, patiently), { key: 'Enter' });
}

/** Makes an export in a cluster that has a Secret and a slide. A text is the reason why that isn't possible here. */
type Export = (() => Promise<unknown>) | string;

/** By the file that makes them. The text after the colon is the button that exports them anyway. */
const exportsByFile: Readonly<Record<string, Readonly<Record<string, Export>>>> = {
  'app/panels/causes/CausesPanel.tsx': { trace: 'The check of its content is tested below.' },
  'app/shell/Notices.tsx': {
    'unsaved session: Download anyway': () => {
      store().showSessionNotice({ about: 'not-saved', message: 'full', until: new AbortController().signal });
      return showAndPress(<Notices presenting={false} />, 'Download');
    },
  },
  'app/shell/OpenDialog.tsx': {
    'scenario: Download anyway': () => {
      scenarioDraft.edit(`manifests: ${JSON.stringify(MANIFEST)}\n`);
      setPage({ dialog: 'topology' });
      return showAndPress(<OpenDialog actions={{} as PageActions} isNarrow />, /^(Save|Download)/);
    },
  },
  'app/shell/sessions/SessionRow.tsx': {
    'saved session: Download anyway': () => showAndPress(<SessionsDialog onClose={close} />, /^Download:/),
  },
  'app/shell/sessions/backup-actions.ts': {
    'backup: Download anyway': () => showAndPress(<SessionsDialog onClose={close} />, 'Back up everything'),
  },
  'features/classroom/page/poll/ClassCode.tsx': {
    'class QR code: Share with Secrets': () => show(<ClassCode onClose={close} />),
  },
  'features/homework/page/CopyLink.tsx': {
    'homework link: Show the link anyway': () => show(handOut()),
    'hand-in link: Show the link anyway': () => show(handIn()),
  },
  'features/homework/page/Grading.tsx': { grades: 'It has only names and results.' },
  'features/homework/page/HandIn.tsx': { 'hand-in: Download anyway': () => showAndPress(handIn(), 'Download file') },
  'features/homework/page/HandOut.tsx': {
    'original lesson: Download anyway': () => showAndPress(handOut(), 'Download the original'),
  },
  'features/lesson/page/CourseLinks.tsx': { progress: 'It has only lesson IDs and scores.' },
  'features/lesson/page/editor/Actions.tsx': {
    'lesson: Download anyway': () => editDeck().then(() => showAndPress(<Download file="source" />, /Download/)),
    'lesson link: Copy anyway': () =>
      editDeck().then(() => showAndPress(<CopyLink version={{}} disabled={false} />, 'Copy link')),
  },
  'features/share/page/EmbedFields.tsx': { 'embedded lesson: Show the link anyway': embedLesson },
  'features/share/page/ShareDialog.tsx': {
    'session link: Share with Secrets': () => show(<ShareDialog onClose={close} />),
    'session: Download anyway': () => showAndPress(<ShareDialog onClose={close} />, 'Session'),
    'objects: Download anyway': () => showAndPress(<ShareDialog onClose={close} />, 'Objects as YAML'),
    images: 'They need layout. The text on the stage is checked.',
  },
  'features/share/page/clip/ClipFields.tsx': { GIF: 'It needs a canvas. Its command lines are checked.' },
  'features/slides/page/deck-file.ts': { 'deck: Download anyway': async () => void saveDeck() },
  'features/storm/page/StormResult.tsx': { result: 'It links to the session only if useShareLink says "ready".' },
};

test('the list has every file that exports something', () => {
  const files = readdirSync('src', { recursive: true })
    .map((file) => String(file).replaceAll('\\', '/'))
    .filter((file) => /^(app|features)\/.*\.tsx?$/.test(file) && !/^app\/export\/|\.test\./.test(file));
  const exports = /\b(exportFile|exportLink|useShareLink)\(|<CheckedLink/;
  expect(files.filter((file) => exports.test(readFileSync(`src/${file}`, 'utf8'))).sort()).toEqual(
    Object.keys(exportsByFile),
  );
});

async function openWith(command: SimulationCommand): Promise<void> {
  const { store, until } = await openStore();
  let isDone = false;
  void store.act(command).then(() => (isDone = true));
  await until(() => isDone && store.world.object('secrets/default/db') !== undefined);
}

test('every link and file waits until the user agrees to share a Secret', async () => {
  await Promise.all([homeworkTexts.load(), editorTexts.load(), import('../../src/app/export/confirm-export.tsx')]);
  await openWith({ type: 'kubectl', line: LINE });
  store().deck.add({ atUs: 1, name: 'Mine' });
  const leaves = vi.fn();
  vi.spyOn(URL, 'createObjectURL').mockImplementation(() => (leaves(), 'blob:download'));
  vi.spyOn(HTMLAnchorElement.prototype, 'click').mockReturnValue();
  vi.stubGlobal(
    'navigator',
    Object.create(navigator, { clipboard: { value: { writeText: leaves } }, userAgent: { value: '' } }),
  );
  onTestFinished(() => {
    vi.restoreAllMocks();
    vi.unstubAllGlobals();
    for (const draft of [scenarioDraft, drafts.source]) draft.edit('');
    original.setState(undefined, true);
    setPage({ dialog: null });
  });
  const hasLeft = (): boolean =>
    leaves.mock.calls.length > 0 || /[#;&](z|md|homework|handin)=|link="|<svg[^>]*qr/.test(document.body.innerHTML);
  for (const [name, make] of Object.values(exportsByFile).flatMap((list) => Object.entries(list))) {
    if (typeof make === 'string') continue;
    const agree = name.split(': ')[1]!;
    await make();
    await waitFor(() => expect(screen.queryByRole('button', { name: agree }), name).not.toBeNull(), patiently);
    expect(hasLeft(), name).toBe(false);
    await press(agree);
    await waitFor(() => expect(hasLeft(), name).toBe(true), patiently);
    cleanup();
    leaves.mockClear();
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
    await openWith({ type: 'kubectl', line: LINE });
    const { json } = await store().session.ask({ about: 'trace', fromUs: 0, toUs: store().playback.getState().nowUs });
    expect(await privateDataIn([json])).toMatchObject({ secrets: ['default/db'] });
  });
});
