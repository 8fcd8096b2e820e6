import { expect, test } from 'vitest';
import { nextVersionOf } from './release.ts';

test.each([
  ['nginx:1.27', 'nginx:1.28'],
  ['redis:7', 'redis:8'],
  ['acme/api:v1.9-alpine', 'acme/api:v1.10-alpine'],
  ['registry.example:5000/api', 'registry.example:5000/api'],
  ['nginx:latest', 'nginx:latest'],
  ['nginx@sha256:1234', 'nginx@sha256:1234'],
])('the version after %s is %s', (image, next) => expect(nextVersionOf(image)).toBe(next));
