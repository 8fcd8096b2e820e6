import { expect, test } from 'vitest';
import { workers } from '../../../protocol/scenarios/topology.ts';
import type { KubeObject } from '../../apimachinery/meta.ts';
import { isValidLabelValue } from '../../apimachinery/validation.ts';
import { Cluster } from '../cluster.ts';
import { regionLabel, zoneLabel } from './zone-labels.ts';

test('zones of any name have labels of their own', () => {
  const zones = [
    '서울',
    '부산',
    '강남 1',
    'Rack 1',
    'Rack-1',
    'seoul',
    'Zürich',
    '東京',
    '大阪',
    'zone-a',
    ' ',
    'x'.repeat(200),
  ];
  const topology = workers({ count: zones.length, zones });
  const labels = zones.map((zone) => zoneLabel(topology, zone));
  expect(labels.slice(0, 10)).toEqual([
    'seoul-2',
    'busan',
    'gangnam-1',
    'Rack-1-2',
    'Rack-1',
    'seoul',
    'Zurich',
    'zone',
    'zone-2',
    'zone-a',
  ]);
  expect(new Set(labels).size).toBe(zones.length);
  for (const label of labels) expect(isValidLabelValue(label)).toEqual([]);
});

test('a region too', () => {
  expect(regionLabel({ ...workers({ count: 1 }), region: '대한민국' })).toBe('daehanminguk');
});

test('nodes in zones of such names join', () => {
  const topology = { ...workers({ count: 2, zones: ['서울', 'Rack 1'] }), region: '한국' };
  const cluster = Cluster.create({ seed: 'places', topology, freeze: true });
  cluster.runUntil(30_000_000);
  const isReady = ({ status }: KubeObject): boolean =>
    status.conditions.some(
      ({ type, status: is }: { type: string; status: string }) => type === 'Ready' && is === 'True',
    );
  const nodes = cluster.objects('nodes').filter(({ metadata }) => metadata.name!.startsWith('node-'));
  expect(nodes.map((node) => [node.metadata.labels!['topology.kubernetes.io/zone'], isReady(node)])).toEqual([
    ['seoul', true],
    ['Rack-1', true],
  ]);
});
