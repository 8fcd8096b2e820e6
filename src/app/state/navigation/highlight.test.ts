import { expect, it } from 'vitest';
import { refersTo } from './highlight.ts';

it.each([
  ['pods', 'pods/default/web', true],
  ['pod', 'pods/kube-system/coredns-1', false],
  ['po/coredns-*', 'pods/kube-system/coredns-1', true],
  ['pod/web', 'pods/default/web-1', false],
  ['pod/team-a/web', 'pods/team-a/web', true],
  ['pod/team-a/web', 'pods/default/web', false],
  ['pv', 'persistentvolumes/disk', true],
  ['node/etcd', 'node/etcd', false],
  ['etcd', 'nodes/etcd', false],
  ['etcd/keys', 'control-plane/etcd', true],
  ['kubelet/node-1', 'node-1/kubelet', true],
  ['kubelet/node-1', 'node-10/kubelet', false],
  ['containerd', 'node-1/crio', true],
  ['users', 'users/traffic', true],
  ['users', 'users/kubectl', false],
  ['probe/liveness', 'probes/default/liveness', true],
])('%s and %s: %s', (name, key, expected) => expect(refersTo(name, key)).toBe(expected));
