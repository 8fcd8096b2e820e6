import { expect, onTestFinished, test } from 'vitest';
import { wordsOfAction } from '../../src/app/guide/status/choose.ts';
import { quietShop } from '../harness/quiet-shop.ts';
import { openShop, statusOf } from '../harness/status.ts';

async function open() {
  const cluster = await openShop(quietShop);
  onTestFinished(() => cluster.close());
  /** The different things that are said about the latest action of a kind in this time. */
  const follow = async (kind: string, seconds: number): Promise<string[]> => {
    const said = new Set<string>();
    for (let passed = 0; passed < seconds; passed += 0.25) {
      await cluster.wait(0.25);
      const { facts } = await statusOf(cluster.store);
      const action = facts.actions.findLast((one) => one.kind === kind)!;
      const { title, text = '' } = wordsOfAction(action, facts, 'en');
      said.add(`${title} ${text}`);
    }
    return [...said];
  };
  return { ...cluster, follow };
}

test("a replacement that fits on no node isn't counted as starting, or said to have an address", async () => {
  const { kubectl, run, wait, follow } = await open();
  await kubectl('scale deployment shop --replicas=4');
  await wait(10);
  await run({ type: 'fault', fault: 'power-off', target: ['node-2', 'node-3'] });
  await wait(345);
  const said = (await follow('node-failure', 15)).join('\n');
  expect((await kubectl('get pods')).match(/Pending/g)).toHaveLength(1);
  expect(said.match(/starts \d replacements/g)).toEqual(['starts 2 replacements', 'starts 3 replacements']);
  expect(said).toMatch(/There is no room for `shop-\w+`\. [^\n]*$/);
  expect(said).not.toMatch(/IP address|new name/);
});

test("a scale-up during a failure isn't a replacement", async () => {
  const { kubectl, run, wait, follow } = await open();
  await run({ type: 'fault', fault: 'power-off', target: 'node-2' });
  await wait(60);
  await kubectl('scale deployment shop --replicas=5');
  expect((await follow('scale', 3)).join()).not.toContain('replace');
  await wait(283);
  expect((await follow('node-failure', 8)).join().match(/starts [^.]*/g)).toEqual(['starts a replacement']);
});
