import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { emptyFolder } from './installed.ts';
import { Kubeglass } from './page.ts';
import { advanceTo, command, isLoaded, isReady, state } from './steps.ts';

const scenario = /## Run your own labs[^]*?```yaml\n([^]*?) *```/.exec(readFileSync('docs/TEACHING.md', 'utf8'))![1]!;

/** More than fits, with the labs last in alphabetical order. */
function writeCourse(): string {
  const root = join(emptyFolder(), 'course');
  const write = (path: string, text: string) => {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  };
  for (let i = 0; i < 50; i++) write(`assets/${i}.js`, '// vendored\n'.repeat(9_000));
  for (let i = 0; i < 700; i++)
    write(`labs/${i}.yaml`, `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: lab-${i}}\n`);
  write(
    'labs/start.sh',
    'kubectl run catalog --image=acme/catalog:2\nkubectl wait pod/catalog --for=condition=Ready\nsleep 5\n',
  );
  return root;
}

test("the recipe for a class's lab gives a link with the cluster, the files and the behaviors", async () => {
  const kubeglass = await Kubeglass.launch();
  onTestFinished(() => kubeglass.close());
  const { page } = await kubeglass.open();
  await isReady(page);
  const dataTransfer = await page.evaluateHandle(
    (text) => {
      const transfer = new DataTransfer();
      transfer.items.add(new File([text], 'lab.yaml'));
      return transfer;
    },
    scenario.replaceAll(/^ {3}/gm, ''),
  );
  await page.getByRole('group', { name: 'node-1', exact: true }).dispatchEvent('drop', { dataTransfer });
  await page.getByRole('group', { name: 'minikube', exact: true }).waitFor();
  await page.getByRole('tab', { name: 'Terminal' }).click();
  await page.getByRole('button', { name: 'Add files' }).click();
  await page.locator('input[webkitdirectory]').setInputFiles(writeCourse());
  await page.getByRole('button', { name: 'Open the terminal' }).click();
  await page.getByRole('button', { name: 'Share', exact: true }).first().click();
  const link = page.locator('.share-link');
  await expect.poll(() => link.inputValue(), { timeout: 30_000 }).toContain('#s=');

  const { page: student } = await kubeglass.open({}, new URL(await link.inputValue()).hash);
  await isLoaded(student);
  await student.getByRole('tab', { name: 'Terminal' }).click();
  await student.locator('.xterm').click();
  await student.keyboard.type(
    'cd course/labs; kubectl apply -f 99.yaml && ./start.sh && kubectl port-forward catalog 9000:8080\n',
  );
  await advanceTo(student, Math.round((await state(student)).nowMs) + 60_000);
  await command(student, { type: 'play' });
  await student.getByRole('button', { name: 'Open localhost:9000 in the Browser tab' }).click();
  await student.getByText('3 products').waitFor();
}, 180_000);
