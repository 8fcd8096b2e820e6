import { render, screen } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { afterEach, expect, test, vi } from 'vitest';
import { openStore } from '../harness/component.ts';
import type { Tab } from '../harness/tab.ts';
import type { SimulationCommand } from '../../src/protocol/index.ts';
import { decodeShareLink } from '../../src/app/state/session/share-link.ts';
import { ClassCode } from '../../src/features/classroom/page/poll/ClassCode.tsx';
import { ShareDialog } from '../../src/features/share/page/ShareDialog.tsx';
import { stubHost } from '../../src/features/share/tests/stub-host.ts';

// Shows what the code would encode.
vi.mock('../../src/features/share/page/QrCode.tsx', () => ({
  QrCode: ({ text }: { text: string }) => <output aria-label="QR">{text}</output>,
}));
vi.setConfig({ testTimeout: 60_000 });
afterEach(() => history.replaceState(null, '', '/'));

const slide = { atUs: 1_000_000, name: 'Who notices?', choices: ['etcd', 'kubelet'] };
const close = (): void => {};
const openQrCode = (): Promise<void> => userEvent.click(screen.getByText('QR code'));
const qrText = async (): Promise<string> => (await screen.findByLabelText('QR')).textContent;

function slidesIn(address: string): unknown {
  const session = decodeShareLink(`#${/[#&;](z=[\w-]+)/.exec(address)![1]}`);
  return session.ok && session.value.bookmarks;
}

async function run({ store, until }: Tab, command: SimulationCommand): Promise<void> {
  let done = false;
  void store.act(command).then(() => (done = true));
  await until(() => done);
}

async function embedCode(): Promise<string> {
  stubHost();
  await userEvent.click(screen.getByText('Embed in a web page'));
  const snippet = await screen.findByRole<HTMLTextAreaElement>('textbox', { name: 'HTML for your page' });
  await expect.poll(() => snippet.value).not.toBe('');
  return snippet.value;
}

test('the link and the embed code have no token, notes or answers until the sender adds the last two', async () => {
  history.replaceState(null, '', '/?token=chalkboard&lang=en');
  const { store } = await openStore();
  store.deck.add({ ...slide, notes: 'Exam question', right: 1 });
  render(<ShareDialog onClose={close} />);
  await openQrCode();
  const link = await qrText();
  expect(screen.getByRole('textbox', { name: 'Share' })).toHaveValue(link);
  expect(new URL(link).search).toBe('?lang=en');
  expect(link).toContain('#slide=1&');
  const embedded = await embedCode();
  expect(embedded).not.toContain('chalkboard');
  expect([slidesIn(link), slidesIn(embedded)]).toEqual([[slide], [slide]]);

  await openQrCode();
  await userEvent.click(screen.getByRole('checkbox', { name: 'Correct answers' }));
  expect(slidesIn(await qrText())).toEqual([{ ...slide, right: 1 }]);
  await userEvent.click(screen.getByRole('checkbox', { name: 'Speaker notes' }));
  expect(slidesIn(await qrText())).toEqual([{ ...slide, right: 1, notes: 'Exam question' }]);
  expect(store.session.file.bookmarks).toEqual([{ ...slide, right: 1, notes: 'Exam question' }]);
});

test.each([
  [-1, 1],
  [0, 0],
])('after slide index %i was shown, the link has %i other futures', async (at, count) => {
  const { store } = await openStore();
  store.deck.add(slide);
  store.session.annotate({ futures: [{ commands: [], toUs: 1 }] });
  store.deck.state.setState({ at });
  render(<ShareDialog onClose={close} />);
  await openQrCode();
  const session = decodeShareLink(`#${/z=[\w-]+/.exec(await qrText())![0]}`);
  expect(session.ok && (session.value.futures ?? [])).toHaveLength(count);
});

test('the link and the embed code name the current view, and not the one that the page opened in', async () => {
  history.replaceState(null, '', '/?view=app&subject=old&lang=en');
  const { store } = await openStore();
  store.navigate({ view: 'capacity', subject: 'pods/default/web' });
  render(<ShareDialog onClose={close} />);
  await openQrCode();
  expect(new URL(await qrText()).search).toBe('?lang=en&view=capacity&subject=pods/default/web');
  expect(await embedCode()).toContain('?embed=1&amp;show=time&amp;view=capacity&amp;subject=pods%2Fdefault%2Fweb#z=');
});

test('the class QR code has no token, notes or answers', async () => {
  history.replaceState(null, '', '/?token=chalkboard');
  const { store } = await openStore();
  store.deck.add({ ...slide, notes: 'Exam question', right: 1 });
  render(<ClassCode onClose={close} />);
  const link = await qrText();
  expect([new URL(link).search, slidesIn(link)]).toEqual(['', [slide]]);
});

test('between a prediction and its answer, the class QR code has nothing that comes later', async () => {
  const { store } = await openStore();
  const [asked, between] = [
    { ...slide, atUs: 1, predict: 'a' },
    { atUs: 2, name: 'Watch' },
  ];
  store.deck.put([
    { ...asked, right: 1, why: 'Because', whyNot: ['No', ''] },
    between,
    { atUs: 3, name: 'The answer', reveal: 'a' },
  ]);
  store.deck.state.setState({ at: 1, shown: true, open: true });
  render(<ClassCode onClose={close} />);
  const link = await qrText();
  expect(link).toContain('#slide=1&');
  expect(slidesIn(link)).toEqual([asked, between]);
});

test('a deleted Secret is named in a warning, and there is no link until the sender confirms', async () => {
  const tab = await openStore();
  // Only the cluster can tell that this creates a Secret.
  const input = 'K=secret; kubectl create $K generic db --from-literal=a=b; kubectl delete $K db\n';
  await run(tab, { type: 'terminal', terminal: 'page', input });
  render(<ShareDialog onClose={close} />);
  expect(await screen.findByRole('alert')).toHaveTextContent(/contains Secrets.*default\/db/);
  expect(screen.queryByRole('textbox', { name: 'Share' })).toBeNull();
  expect(screen.queryByText('QR code')).toBeNull();

  await userEvent.click(screen.getByRole('button', { name: 'Share with Secrets' }));
  await openQrCode();
  expect(await qrText()).toContain('#z=');
});

test('the class QR code warns about a Secret that is only in an undone command', async () => {
  const { store } = await openStore();
  const command = { type: 'apply', manifest: 'kind: Secret' } as const;
  store.session.annotate({ futures: [{ toUs: 2_000_000, commands: [{ atUs: 1_000_000, command }] }] });
  render(<ClassCode onClose={close} />);
  expect(await screen.findByRole('alert')).toHaveTextContent('This session contains Secrets');
  expect(screen.queryByLabelText('QR')).toBeNull();
});
