import { expect, test } from 'vitest';
import { sourceUrlOf } from './fetch.ts';

const WEBSITE = 'https://raw.githubusercontent.com/kubernetes/website/main/content';

test.each([
  ['https://k8s.io/examples/pods/simple-pod.yaml', `${WEBSITE}/en/examples/pods/simple-pod.yaml`],
  ['http://K8s.io/examples/a.yaml?x=1#top', `${WEBSITE}/en/examples/a.yaml`],
  ['https://kubernetes.io/ko/examples/a.yaml', `${WEBSITE}/ko/examples/a.yaml`],
  ['https://github.com/you/app/blob/main/a.yaml?raw=true', 'https://raw.githubusercontent.com/you/app/main/a.yaml'],
  ['https://github.com/you/app/raw/v1/k8s/a.yaml', 'https://raw.githubusercontent.com/you/app/v1/k8s/a.yaml'],
  ['https://k8s.io.example.com/examples/a.yaml', 'https://k8s.io.example.com/examples/a.yaml'],
  ['http://example.com:80/a.yaml?v=2', 'https://example.com/a.yaml?v=2'],
  ['http://127.0.0.1:8000/a.yaml', 'http://127.0.0.1:8000/a.yaml'],
  ['https://you:secret@example.com/a.yaml', undefined],
  ['https://example.com:99999/a.yaml', undefined],
  ['https://300.1.1.1/a.yaml', undefined],
  ['ftp://example.com/a.yaml', undefined],
  ['https://', undefined],
])('%s is fetched from %s', (url, source) => {
  expect(sourceUrlOf(url)).toBe(source);
});
