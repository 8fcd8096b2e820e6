import { fireEvent, screen, waitFor, within } from '@testing-library/react';
import { expect, onTestFinished, test, vi } from 'vitest';
import { openApp, type App } from '../../../../tests/harness/app.tsx';
import { card } from '../../../../tests/harness/app/select.ts';
import { click, find, inspector, isRemoved, press, region, shows } from '../../../../tests/harness/app/find.ts';
import { builtInLesson } from '../../../../tests/harness/lessons.ts';
import { store } from '../../../app/state/index.ts';
import { FIRST_LESSON } from '../../lesson/logic/first-lessons.ts';
import { channelOf, type StageWord } from '../page/presenter/channel.ts';

async function openSlidesPanel(): Promise<{ app: App; panel: HTMLElement }> {
  const app = await openApp({ first: true, hash: '#start=shop' });
  await app.command({ type: 'pause' });
  await click('tab', 'Teach');
  await press('Make slides');
  return { app, panel: await region('Slides') };
}

async function addSlide(app: App, panel: HTMLElement, title: string, notes = ''): Promise<void> {
  await press('Add the current view', panel);
  await waitFor(() => expect(document.activeElement).toHaveAccessibleName('Slide title'));
  await app.user.paste(title);
  fireEvent.change(await find('textbox', 'Your notes', panel), { target: { value: notes } });
}

async function inspectNode(app: App): Promise<void> {
  (await card('node-2')).focus();
  await app.user.keyboard(' ');
  await inspector();
}

/** Opens the notes window's end of the channel. Returns a function that gives the last state that the page sent. */
async function openNotes(): Promise<() => StageWord | undefined> {
  const open = vi.spyOn(window, 'open').mockReturnValue(null);
  await press('Notes in a second window', await region('Presenting'));
  const channel = channelOf(String(open.mock.calls[0]![0]).split('#')[1]!);
  onTestFinished(() => (channel.close(), open.mockRestore()));
  let last: StageWord | undefined;
  channel.onmessage = ({ data }: MessageEvent<StageWord>) => void (last = data);
  return () => last;
}

async function makeFiveSlides(app: App, panel: HTMLElement): Promise<void> {
  await addSlide(app, panel, 'The shop is open', 'Who has bought here?');
  await inspectNode(app);
  await addSlide(app, panel, 'What is a machine?', 'Not the pods');
  await app.command({ type: 'fault', fault: 'power-off', target: 'node-2' });
  await app.advanceTo(60_000);
  await addSlide(app, panel, 'Who notices first?', 'Let them vote');
  fireEvent.change(await find('textbox', 'Answer choices', panel), {
    target: { value: 'The scheduler\n* The node controller' },
  });
  await app.advanceTo(110_000);
  await addSlide(app, panel, 'The end', 'Homework');
  await click('checkbox', /Hide the stage/, panel);
  await addSlide(app, panel, 'Too early', 'To be moved');
  await press('Move up', panel);
  await press('Move up', panel);
}

test('five slides are made, reordered and shown with PageDown alone, and the notes window is told of each', async () => {
  const { app, panel } = await openSlidesPanel();
  await makeFiveSlides(app, panel);
  const titles = [...panel.querySelectorAll('.slides__name span')].map((title) => title.textContent);
  expect(titles).toEqual(['The shop is open', 'What is a machine?', 'Too early', 'Who notices first?', 'The end']);

  await press('Present from the start', panel);
  const sent = await openNotes();
  const isShown = async (place: number, title: string, notes: string): Promise<HTMLElement> => {
    await waitFor(() => expect(sent()?.slide).toMatchObject({ at: place, notes }));
    const slide = await region(`Slide ${place} of 5`);
    await find('heading', title, slide);
    return slide;
  };
  await isShown(1, 'The shop is open', 'Who has bought here?');
  expect(sent()?.slide?.next).toBe('What is a machine?');
  await app.user.keyboard('{PageDown}');
  await isShown(2, 'What is a machine?', 'Not the pods');
  await shows('node-2', await inspector());
  await app.user.keyboard('{PageDown}{PageDown}');
  const question = await isShown(4, 'Who notices first?', 'Let them vote');
  expect((await app.state()).playheadMs).toBe(60_000);
  expect(within(question).queryByRole('img', { name: 'Correct' })).toBeNull();
  await app.user.keyboard('{PageDown}');
  expect((await find('img', 'Correct', question)).closest('li')).toHaveTextContent('The node controller');

  // A live command between two slides doesn't keep the next one from its own moment.
  await app.command({ type: 'kubectl', line: 'kubectl delete deployment cart' });
  await isShown(4, 'Who notices first?', 'Let them vote');
  await app.user.keyboard('{PageDown}');
  await isShown(5, 'The end', 'Homework');
  const cover = await find('button', /Show the stage/);
  await app.user.keyboard('{PageDown}');
  await isRemoved(cover);
  expect((await app.state()).virtualTimeMs).toBe(110_000);
});

test('a lesson is inserted as slides, each at its own moment and in order', async () => {
  const { app, panel } = await openSlidesPanel();
  await press('Insert a lesson or story', panel);
  await click('menuitem', 'Choose a lesson…');
  await click('radio', new RegExp(`^${builtInLesson(FIRST_LESSON).text.title}`));
  await press('Insert');
  const moments: number[] = [];
  for (const name of [/etcd stores the change/, /The scheduler picks/, /The node starts the container/]) {
    await shows(name, panel);
    await press(name, panel);
    await waitFor(() =>
      within(screen.getByLabelText(/^Slide \d+ of/, { selector: 'section' })).getByRole('heading', { name }),
    );
    // The text doesn't wait for the simulation to reach the slide's moment.
    await waitFor(() => expect(store().deck.isMoving).toBe(false));
    moments.push((await app.state()).virtualTimeMs);
  }
  expect(moments).toEqual([...new Set(moments)].sort((a, b) => a - b));
});

test("the notes window is told of a lesson's current and next step", async () => {
  const app = await openApp({ first: true, hash: '#lesson=pod-dies' });
  await find('group', 'Prediction');
  await app.user.keyboard('f');
  const sent = await openNotes();
  await waitFor(() => expect(sent()?.lesson?.text).toContain('What does a replacement keep?'));
  expect(sent()?.lesson?.next).toContain('Delete the pod');
});

test('while presenting, Escape closes only what is on top', async () => {
  const app = await openApp({ first: true, hash: '#start=shop' });
  await app.user.keyboard('f');
  const bar = await region('Presenting');
  await app.user.keyboard('`');
  const terminal = await find('textbox', 'Terminal');
  await app.user.keyboard('q{Escape}');
  await isRemoved(terminal);
  await app.user.keyboard('q');
  const code = await region('QR code for the link');
  await app.user.keyboard('{Escape}');
  await isRemoved(code);
  await app.user.keyboard('{Control>}k{/Control}');
  const palette = await find('dialog', 'Command palette');
  await app.user.keyboard('{Escape}');
  await isRemoved(palette);
  expect(bar).toBeInTheDocument();
  await app.user.keyboard('{Escape}');
  await isRemoved(bar);
});

test('while presenting, a command gets its answer and the clock pauses again', async () => {
  const app = await openApp();
  await app.command({ type: 'pause' });
  await app.user.keyboard('f');
  await region('Presenting');
  expect((await app.command({ type: 'kubectl', line: 'kubectl get nodes -o name' }))?.stdout).toContain('node/node-1');
  await waitFor(() => expect(store().playback.getState().clock.paused).toBe(true));
});

test('while presenting, a wait can be skipped', async () => {
  const app = await openApp();
  await press('Present');
  await app.command({ type: 'speed', speed: 1 });
  await app.command({ type: 'fault', fault: 'power-off', target: 'node-3' });
  const { nowMs } = await app.state();
  await press('Skip the wait');
  await waitFor(() => expect(store().playback.getState().nowUs / 1_000).toBeGreaterThan(nowMs + 30_000));
});
