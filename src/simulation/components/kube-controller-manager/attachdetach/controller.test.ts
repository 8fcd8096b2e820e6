import { createHash } from 'node:crypto';
import { describe, expect, test } from 'vitest';
import { type Anything, Bench } from '../../../../../tests/harness/controller-bench.ts';
import { releaseOf } from '../../../versions/index.ts';
import { multiAttachMessage } from './multi-attach.ts';
import { attachmentName, mayAttachTwice } from './names.ts';

const DRIVER = 'disk.csi.example.com';
const UNIQUE = `kubernetes.io/csi/${DRIVER}^vol-1`;
const sixMinutes = 360;

/** Creates a bound PVC, its volume, and two Ready nodes. */
function world(modes: readonly string[] = ['ReadWriteOnce']): Bench {
  const bench = new Bench(['persistentvolume-attach-detach-controller']);
  for (const name of ['node-0', 'node-1']) {
    bench.addNode(name);
    ready(bench, name, 'True');
  }
  bench.api.put('persistentvolumes', {
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: { name: 'pv' },
    spec: {
      accessModes: modes,
      csi: { driver: DRIVER, volumeHandle: 'vol-1' },
      claimRef: { namespace: 'default', name: 'data' },
    },
  });
  bench.api.put('persistentvolumeclaims', {
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: { name: 'data', namespace: 'default' },
    spec: { volumeName: 'pv' },
    status: { phase: 'Bound' },
  });
  bench.run(2);
  return bench;
}

const ready = (bench: Bench, node: string, status: string): unknown =>
  bench.api.change('nodes', node, (old) => ({
    ...old,
    status: { ...old.status, conditions: [{ type: 'Ready', status }] },
  }));
const inUse = (bench: Bench, node: string, volumes: readonly string[]): unknown =>
  bench.api.change('nodes', node, (old) => ({ ...old, status: { ...old.status, volumesInUse: volumes } }));
const pod = (name: string, nodeName: string, phase = 'Running'): Anything => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, namespace: 'default' },
  spec: { nodeName, containers: [], volumes: [{ name: 'v', persistentVolumeClaim: { claimName: 'data' } }] },
  status: { phase },
});
const attachments = (bench: Bench): string[] =>
  bench.api.all('volumeattachments').map(({ spec, status }) => `${spec.nodeName} ${status?.attached ?? false}`);
/** Simulates the external attacher. */
function attach(bench: Bench): void {
  for (const { metadata } of bench.api.all('volumeattachments'))
    bench.api.change('volumeattachments', metadata.name, (old) => ({ ...old, status: { attached: true } }));
}
const attachedTo = (bench: Bench, node: string): string[] =>
  (bench.api.get('nodes', node).status.volumesAttached ?? []).map(({ name }: Anything) => name);

/** The volume is attached to node-0 and mounted there. */
function attached(): Bench {
  const bench = world();
  bench.api.put('pods', pod('db', 'node-0'));
  bench.run(2);
  attach(bench);
  bench.run(2);
  inUse(bench, 'node-0', [UNIQUE]);
  bench.run(1);
  return bench;
}

describe('attaching', () => {
  test('a pod on a node has its volume attached there, and the node and the pod are told', () => {
    const bench = world();
    bench.api.put('pods', pod('db', 'node-0'));
    bench.run(2);
    expect(bench.api.all('volumeattachments')).toMatchObject([
      {
        metadata: { name: attachmentName(DRIVER, 'vol-1', 'node-0') },
        spec: { attacher: DRIVER, nodeName: 'node-0', source: { persistentVolumeName: 'pv' } },
      },
    ]);
    expect(attachedTo(bench, 'node-0')).toEqual([]);
    expect(bench.events()).toEqual([]);
    attach(bench);
    bench.run(2);
    expect(attachedTo(bench, 'node-0')).toEqual([UNIQUE]);
    expect(bench.events()).toEqual(['Normal SuccessfulAttachVolume: AttachVolume.Attach succeeded for volume "pv" ']);
  });

  test('a driver that needs no attaching gets none; nor does a pod that has ended', () => {
    const bench = world();
    bench.api.put('pods', pod('done', 'node-1', 'Succeeded'));
    bench.run(2);
    expect(attachments(bench)).toEqual([]);
    bench.api.put('csidrivers', {
      apiVersion: 'storage.k8s.io/v1',
      kind: 'CSIDriver',
      metadata: { name: DRIVER },
      spec: { attachRequired: false },
    });
    bench.run(1);
    bench.api.put('pods', pod('db', 'node-0'));
    bench.run(2);
    expect(attachments(bench)).toEqual([]);
  });

  test('what the attacher could not do is said, and so is that there is no attacher', () => {
    const bench = world();
    bench.api.put('pods', pod('db', 'node-0'));
    bench.run(2);
    bench.api.change('volumeattachments', attachmentName(DRIVER, 'vol-1', 'node-0'), (old) => ({
      ...old,
      status: { attached: false, attachError: { message: 'no such disk' } },
    }));
    bench.run(2);
    expect(bench.events()).toEqual([
      'Warning FailedAttachVolume: AttachVolume.Attach failed for volume "pv" : no such disk',
    ]);
    const silent = world();
    silent.api.put('pods', pod('db', 'node-0'));
    silent.run(130);
    expect(silent.events()).toEqual([
      `Warning FailedAttachVolume: AttachVolume.Attach failed for volume "pv" : timed out waiting for external-attacher of ${DRIVER} CSI driver to attach volume vol-1`,
    ]);
  });

  test('a volume for one node is not attached to a second one; one for many is', () => {
    const bench = attached();
    bench.api.put('pods', pod('other', 'node-1'));
    bench.run(5);
    expect(attachments(bench)).toEqual(['node-0 true']);
    expect(bench.events().at(-1)).toBe(
      'Warning FailedAttachVolume: Multi-Attach error for volume "pv" Volume is already used by pod(s) db',
    );
    const many = world(['ReadWriteMany']);
    many.api.put('pods', pod('a', 'node-0'));
    many.api.put('pods', pod('b', 'node-1'));
    many.run(2);
    expect(attachments(many)).toEqual(['node-0 false', 'node-1 false']);
  });
});

describe('detaching', () => {
  test('waits for the node to let go, and takes the volume from the node before', () => {
    const bench = attached();
    bench.api.remove('pods', 'default/db');
    bench.run(30);
    expect(attachments(bench)).toEqual(['node-0 true']);
    inUse(bench, 'node-0', []);
    bench.run(2);
    expect(attachments(bench)).toEqual([]);
    expect(attachedTo(bench, 'node-0')).toEqual([]);
  });

  test.each([
    ['a healthy node', 'True', 1],
    ['a node that is not ready', 'Unknown', 0],
  ])('of %s that never lets go: forced after six minutes or not at all', (_what, status, left) => {
    const bench = attached();
    ready(bench, 'node-0', status);
    bench.api.remove('pods', 'default/db');
    bench.api.put('pods', pod('other', 'node-1'));
    bench.run(sixMinutes - 20);
    expect(attachments(bench)).toEqual(['node-0 true']);
    expect(bench.events().at(-1)).toBe(
      `Warning FailedAttachVolume: Multi-Attach error for volume "pv" Volume is already exclusively attached to one node and can't be attached to another`,
    );
    bench.run(40);
    expect(attachments(bench).filter((one) => one.startsWith('node-0'))).toHaveLength(left);
    expect(attachments(bench).filter((one) => one.startsWith('node-1'))).toHaveLength(1 - left);
  });

  test('of a node that is out of service: at once', () => {
    const bench = attached();
    ready(bench, 'node-0', 'Unknown');
    bench.api.remove('pods', 'default/db');
    bench.run(10);
    expect(attachments(bench)).toHaveLength(1);
    bench.api.change('nodes', 'node-0', (old) => ({
      ...old,
      spec: { taints: [{ key: 'node.kubernetes.io/out-of-service', value: 'nodeshutdown', effect: 'NoExecute' }] },
    }));
    bench.run(2);
    expect(attachments(bench)).toEqual([]);
  });

  test('not when a pod comes back to the node meanwhile; the six minutes begin anew', () => {
    const bench = attached();
    ready(bench, 'node-0', 'Unknown');
    bench.api.remove('pods', 'default/db');
    bench.run(sixMinutes - 60);
    bench.api.put('pods', pod('again', 'node-0'));
    bench.run(10);
    bench.api.remove('pods', 'default/again');
    bench.run(sixMinutes - 60);
    expect(attachments(bench)).toEqual(['node-0 true']);
  });
});

test('an attachment is named after the SHA-256 of volume, driver and node', () => {
  expect(attachmentName(DRIVER, 'vol-1', 'node-0')).toBe(
    `csi-${createHash('sha256').update(`vol-1${DRIVER}node-0`).digest('hex')}`,
  );
});

test('whose pods hold a volume is told without names of other namespaces', () => {
  const [mine, near, far] = [
    pod('mine', 'n'),
    pod('near', 'n'),
    { ...pod('far', 'n'), metadata: { name: 'far', namespace: 'other' } },
  ];
  expect(multiAttachMessage('pv', mine, [near, far], releaseOf())).toBe(
    'Multi-Attach error for volume "pv" Volume is already used by pod(s) near and 1 pod(s) in different namespaces',
  );
  expect(multiAttachMessage('pv', mine, [far], releaseOf())).toBe(
    'Multi-Attach error for volume "pv" Volume is already used by 1 pod(s) in different namespaces',
  );
  expect(
    [[], ['ReadWriteOnce'], ['ReadWriteOncePod'], ['ReadOnlyMany'], ['ReadWriteOnce', 'ReadWriteMany']].map((modes) =>
      mayAttachTwice({ spec: { accessModes: modes } } as Anything),
    ),
  ).toEqual([true, false, false, true, true]);
});
