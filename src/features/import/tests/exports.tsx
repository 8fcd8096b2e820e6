import { fireEvent, screen } from '@testing-library/react';
import { SECRET_VALUE, show, type Exports } from '../../../../tests/harness/exports.tsx';
import { FilesMenu } from '../page/editor/FilesMenu.tsx';
import { importTexts } from '../text/index.ts';
import { core } from './manifests.ts';

async function downloadFile(): Promise<void> {
  await importTexts.load();
  await show(
    <FilesMenu active={{ path: 'app.yaml', text: core('Secret', 'db', `stringData: {pw: ${SECRET_VALUE}}`) }} />,
  );
  fireEvent.keyDown(await screen.findByRole('button', { name: 'Files' }), { key: 'Enter' });
  fireEvent.click(await screen.findByRole('menuitem', { name: 'Download app.yaml' }));
}

export const exported: Exports = {
  'page/editor/FilesMenu.tsx': { file: { asks: 'Download anyway', make: downloadFile } },
};
