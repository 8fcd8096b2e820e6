import { fireEvent, screen } from '@testing-library/react';
import type { App } from '../../../../tests/harness/app.tsx';
import { find } from '../../../../tests/harness/app/find.ts';
import { grader } from '../page/page-grader.ts';

export const linkIn = async (field: string): Promise<string> =>
  new URL(((await find('textbox', field)) as HTMLInputElement).value).hash;

export async function drop(texts: Readonly<Record<string, string>>): Promise<void> {
  const files = Object.entries(texts).map(([name, text]) => new File([text], name));
  fireEvent.drop(await screen.findByRole('dialog'), { dataTransfer: { files, types: ['Files'] } });
}

/** Opens a link as someone else would, with empty local storage. */
export async function openElsewhere(app: App, hash: string): Promise<void> {
  app.close();
  grader.clear();
  localStorage.clear();
  sessionStorage.clear();
  await app.load(hash);
}
