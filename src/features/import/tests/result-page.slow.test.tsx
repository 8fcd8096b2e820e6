import { EditorView } from '@codemirror/view';
import { waitFor } from '@testing-library/react';
import { expect, test } from 'vitest';
import { openApp } from '../../../../tests/harness/app.tsx';
import { find, press, region, shows } from '../../../../tests/harness/app/find.ts';
import { offer } from '../../../../tests/harness/app/offers.ts';
import { core, deployment, joined, service } from './manifests.ts';

const result = (): string | undefined => document.querySelector('.yaml-verdict header .tag')?.textContent;
const resultIs = (expected: string | undefined): Promise<void> => waitFor(() => expect(result()).toBe(expected));
const wrongPort = service.replace('port: 80', 'port: 80, targetPort: 8080');

async function run(yaml: string) {
  const app = await openApp();
  await offer('Try your own YAML');
  await find('textbox', 'Your YAML');
  const editor = EditorView.findFromDOM(document.querySelector('.own-yaml__file:not([hidden])')!)!;
  editor.dispatch({ changes: { from: 0, insert: yaml }, userEvent: 'input.paste' });
  return app;
}

test("a suspected mistake that fails every request gives Couldn't tell, also after a reload, and its fix passes", async () => {
  const app = await run(joined(deployment('ports: [{containerPort: 80}]'), wrongPort));
  await resultIs("Couldn't tell");
  await shows(
    /Suspected: the Service web uses the wrong targetPort.*declare it as a containerPort/,
    await region('Verdict'),
  );
  await app.revisit('', 'same tab');
  await resultIs("Couldn't tell");
  await press('Change 8080 to 80');
  await resultIs('Passed');
});

test('a certain failure gives Failed, until the user changes the cluster', async () => {
  const app = await run(joined(deployment('', '', 'nginx'), wrongPort));
  await resultIs('Failed');
  await app.command({ type: 'kubectl', line: 'delete service web' });
  await resultIs(undefined);
});

test('if nothing ran, that is the headline and the only finding', async () => {
  const app = await run(core('Rollout', 'web').replace('v1', 'argoproj.io/v1alpha1'));
  await resultIs("Couldn't tell");
  await app.wait(1_000);
  expect(await region('Verdict')).toHaveTextContent(
    /^No pod ran, so nothing was tested\.Couldn't tell Kubeglass runs only/,
  );
  expect(await region('Verdict')).not.toHaveTextContent('Checking');
});
