import { expect, test } from 'vitest';
import { placeAt } from './place.ts';

const manifest = `apiVersion: v1
kind: Service
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  template:
    spec:
      containers:
      - name: web
        image: nginx
        
      - name: sidecar
        imagePullPolicy: 
      volumes:
`;

/** Returns the place right after the last character of `text`. */
const after = (text: string, extra = 0) => placeAt(manifest, manifest.indexOf(text) + text.length + extra);

test('a key stands below the fields around it, lists passed through', () => {
  expect(after('image: nginx\n        ')).toMatchObject({
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    path: ['spec', 'template', 'spec', 'containers'],
    key: '',
    value: undefined,
    siblings: ['image', 'name'],
  });
  expect(after('      - na')).toMatchObject({
    path: ['spec', 'template', 'spec', 'containers'],
    key: 'na',
    keyColumn: 8,
  });
  expect(after('      vol')).toMatchObject({
    path: ['spec', 'template', 'spec'],
    key: 'vol',
    siblings: ['containers'],
  });
  expect(after('\nspe')).toMatchObject({ path: [], key: 'spe' });
});

test('a value belongs to its key', () => {
  expect(after('imagePullPolicy: ')).toMatchObject({
    key: 'imagePullPolicy',
    value: '',
    path: ['spec', 'template', 'spec', 'containers'],
    siblings: ['name'],
  });
  expect(after('kind: Serv')).toMatchObject({ kind: 'Service', apiVersion: 'v1', key: 'kind', value: 'Service' });
});

test('there is none in a comment', () => expect(placeAt('# kind', 3)).toBeUndefined());
