import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { Kubeglass } from './page.ts';

const workload = (name: string, callee?: string): string => `---
apiVersion: apps/v1
kind: Deployment
metadata: {name: ${name}}
spec:
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}}}
    spec:
      containers:
        - name: main
          image: registry.example/${name}:1
          ports: [{containerPort: 80}]
          env: [${callee ? `{name: NEXT_ADDR, value: '${callee}:80'}` : ''}]
---
{apiVersion: v1, kind: Service, metadata: {name: ${name}}, spec: {selector: {app: ${name}}, ports: [{port: 80}]}}
`;
const CHAIN = ['frontend', 'checkout', 'payment', 'ledger', 'audit', 'archive', 'backup'];
const manifests = CHAIN.map((name, at) => workload(name, CHAIN[at + 1])).join('');

let kubeglass: Kubeglass;
beforeAll(async () => void (kubeglass = await Kubeglass.launch()));
afterAll(() => kubeglass.close());

test("an application's diagram follows the pointer and the selection, and is saved alone and whole", async () => {
  const { page, complaints } = await kubeglass.open({ reducedMotion: true, first: true }, '');
  const button = (name: string) => page.getByRole('button', { name, exact: true }).first();
  await button('Try your own YAML').click();
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), button('Choose files').click()]);
  await chooser.setFiles({ name: 'app.yaml', mimeType: 'text/yaml', buffer: Buffer.from(manifests) });
  const diagram = page.locator('.diagram');
  const checkout = diagram.locator('[aria-label^="Deployment checkout"]').first();
  const news = diagram.getByText(/^Deployment checkout: .*(Dashed|Arrows)/);
  const corner = { position: { x: 12, y: 6 } };
  await checkout.waitFor({ timeout: 120_000 });
  await button('Close the editor').click();

  await checkout.hover(corner);
  await news.waitFor();
  await page.mouse.move(0, 0);
  await news.waitFor({ state: 'detached' });
  for (const clear of [() => page.keyboard.press('Escape'), () => diagram.click({ position: { x: 4, y: 4 } })]) {
    await checkout.click(corner);
    await page.mouse.move(0, 0);
    await button('Back to the guide').waitFor();
    await news.waitFor();
    await clear();
    await news.waitFor({ state: 'detached' });
    await button('Back to the guide').waitFor({ state: 'detached' });
  }

  await button('Share').click();
  // This stage has no room for the diagram.
  await page.setViewportSize({ width: 390, height: 420 });
  await diagram.locator('.fitted__more').waitFor();
  await page.getByText('Save a picture or a clip').click();
  const [file] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: /SVG/ }).click()]);
  const svg = readFileSync(await file.path(), 'utf8');
  const words = [...CHAIN, 'Capacity', 'per second', 'more workload'];
  expect(words.filter((word) => svg.includes(word))).toEqual(CHAIN);
  // The drawing starts at (4, 5), and has a margin of 16 pixels.
  expect(svg).toContain('viewBox="-12 -11 ');
  await diagram.locator('.fitted__more').waitFor();
  expect(complaints).toEqual([]);
});
