import { expect, onTestFinished, test } from 'vitest';
import { startCluster } from '../harness/random-cluster.ts';
import { openShop, statusOf } from '../harness/status.ts';

const commandsIn = ({ blocks }: Awaited<ReturnType<typeof statusOf>>): string[] =>
  blocks.flatMap((block) => (block.kind === 'command' ? block.line : []));

test("a Service that the user has deleted isn't taken for a typo", async () => {
  const { store, kubectl, wait, close } = await openShop();
  onTestFinished(close);
  await kubectl('delete service cart');
  await wait(15);
  expect((await statusOf(store)).headline.text).toMatch(
    /`cart`, because that Service was deleted\. Create it again\.$/,
  );
  expect((await statusOf(store, 'ko')).headline.text).toContain('서비스가 삭제되어');
});

test('the command that is offered for cordoned nodes is the one that the text advises', async () => {
  const { store, kubectl, wait, close } = await openShop();
  onTestFinished(close);
  await kubectl('cordon node-1 node-2 node-3');
  await kubectl('scale deployment shop --replicas=4');
  await wait(5);
  const status = await statusOf(store);
  expect(status.headline.text).toContain('Run `kubectl uncordon`');
  expect(commandsIn(status)).toEqual(['kubectl uncordon node-1']);
  await kubectl(commandsIn(status)[0]!);
  await wait(15);
  expect((await statusOf(store)).problems).toEqual([]);
});

test('the command that is offered without DNS is the one that the text advises', async () => {
  const { store, kubectl, wait, close } = await startCluster();
  onTestFinished(close);
  await kubectl('run client --image=busybox -- sleep 999');
  await wait(15);
  await kubectl('exec client -- wget -T 2 -qO- web');
  await wait(2);
  const status = await statusOf(store);
  expect(status.headline.text).toContain(`run \`${commandsIn(status)[0]}\``);
});
