import { expect, it } from 'vitest';
import { isStageSubject } from './stage-names.ts';

it.each([
  'pod',
  'pods',
  'po/web-*',
  'pod/team-a/web',
  'pod/team-a/*',
  'svc/shop',
  'networkpolicies',
  'control-plane',
  'kubelet',
  'kube-proxy/node-1',
  'etcd/keys',
  'probe/startup',
])('accepts %s', (name) => expect(isStageSubject(name)).toBe(true));

it.each([
  '',
  'Pod',
  'pod/',
  'pod/a/b/c',
  'pod/*-web',
  'constructor',
  'etcd/node-1',
  'probe',
  'probe/health',
  'kubelets',
])('rejects "%s"', (name) => expect(isStageSubject(name)).toBe(false));
