import { expect, test } from 'vitest';
import { changeLanguage } from '../../src/app/i18n/index.ts';
import { snapshotOf } from '../../src/app/views/drawing/snapshot.ts';
import { versionsFigure } from '../../src/app/views/versions/draw.ts';
import { versionsTexts } from '../../src/app/views/versions/text/index.ts';
import { workers } from '../../src/protocol/scenarios/topology.ts';
import { fitEverywhere, rooms } from '../harness/drawing.ts';
import { startCluster } from '../harness/random-cluster.ts';

await changeLanguage('en');
await versionsTexts.load();

test('each stage of an upgrade changes its own versions', async ({ onTestFinished }) => {
  const { store, run, wait, close } = await startCluster({
    ...workers({ count: 1 }),
    bare: true,
    kubernetesVersion: '1.36',
  });
  onTestFinished(close);
  expect(versionsFigure(snapshotOf(store))).toBeUndefined();
  async function after(line: string): Promise<string> {
    await run({ type: 'terminal', terminal: 'test', input: `${line}\n` });
    await wait(20);
    return fitEverywhere(versionsFigure(snapshotOf(store))!)
      .sentences.join('\n')
      .replaceAll(' (control-plane)', '');
  }
  const ssh = (line: string): Promise<string> => after(`ssh control-plane '${line}'`);
  await ssh('kubeadm init --pod-network-cidr=10.244.0.0/16');
  expect(await after('kubectl apply -f examples/flannel.yaml')).not.toContain('→');
  const ofProxy = versionsFigure({ ...snapshotOf(store), subjects: ['control-plane/kube-proxy'] })!;
  expect(fitEverywhere(ofProxy, { ...rooms.phone, height: 190 }).sentences.join()).toContain('kube-proxy');
  const switched = await ssh('sed -i s/v1.36/v1.37/ /etc/apt/sources.list.d/*.list; apt-get update');
  expect(switched.match(/.*→.*/g)).toEqual(['apt repository: v1.36 → v1.37']);
  expect(await ssh('apt-get install -y kubeadm')).toMatch(/kubeadm: v1.36.\d+ → v1.37.2/);
  expect(await ssh('kubeadm upgrade apply -y v1.37.2')).toMatch(
    /kube-apiserver: v1.36.\d+ → v1.37.2[^]*skew: 1 minor behind/,
  );
  expect(await ssh('apt-get install -y kubelet')).toMatch(/kubelet: v1.36.\d+, v1.37.2 on restart/);
  expect(await ssh('systemctl restart kubelet')).toMatch(/kubelet: v1.36.\d+ → v1.37.2\nVersion skew: None/);
});
