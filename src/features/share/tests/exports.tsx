import { fireEvent, screen } from '@testing-library/react';
import { close, press, SECRET_LINE, show, type Exports } from '../../../../tests/harness/exports.tsx';
import { webLesson } from '../../../../tests/harness/lessons.ts';
import { shownWin } from '../../../app/guide/status/zero/win.ts';
import { store } from '../../../app/state/index.ts';
import { loadLesson } from '../../lesson/page/course/load.ts';
import { addOwnLesson } from '../../lesson/page/course/own-lessons.ts';
import { EmbedFields } from '../page/EmbedFields.tsx';
import { ShareDialog } from '../page/ShareDialog.tsx';
import { WinCard } from '../page/win/WinCard.tsx';
import { stubHost } from './stub-host.ts';

async function embedLesson(): Promise<void> {
  stubHost();
  const lesson = addOwnLesson('web', { source: webLesson(['Read', `setup: kubectl ${SECRET_LINE}`], ['End']) });
  const { text } = (await loadLesson(lesson))!;
  store().activity.enter({ activity: { kind: 'lesson', lesson, isOwn: true }, isOpen: () => true });
  await show(<EmbedFields seenUs={null} included={{}} />);
  fireEvent.keyDown(await screen.findByRole('combobox', { name: 'Opens' }), { key: 'Enter' });
  fireEvent.keyDown(await screen.findByRole('option', { name: `Lesson: ${text.title}` }), { key: 'Enter' });
}

const dialog = <ShareDialog onClose={close} />;

async function saveFile(name: string): Promise<void> {
  await show(dialog);
  fireEvent.click(screen.getByText('Save as a file'));
  await press(name);
}

async function copyChallenge(): Promise<void> {
  const atUs = store().playback.getState().nowUs + 2;
  shownWin.setState({ atUs, faultUs: atUs, node: 'node-1', isShutdown: false, changes: [] }, true);
  await show(<WinCard />);
  await press("Copy the challenge's link");
}

const picture = { browserTest: "a picture that shows a Secret's value waits for the user to agree" };

export const exported: Exports = {
  'page/EmbedFields.tsx': { 'embedded lesson': { asks: 'Show the link anyway', make: embedLesson } },
  'page/ShareDialog.tsx': { link: { asks: 'Share with Secrets', make: () => show(dialog) } },
  'page/Downloads.tsx': {
    session: { asks: 'Download anyway', make: () => saveFile('Session') },
    objects: { asks: 'Download anyway', make: () => saveFile('Objects as YAML') },
    images: picture,
  },
  'page/win/WinCard.tsx': {
    challenge: { asks: 'Copy anyway', make: copyChallenge },
    card: { browserTest: "a win's picture waits for consent if it has a Secret, and its link has no solution" },
  },
  'page/clip/ClipFields.tsx': { GIF: picture },
};
