import { expect, test } from 'vitest';
import { isTest, read, sourceFiles } from './sources.ts';

/**
 * Matches the assignments through which a component exposes its internal state (`inspect`) and its details on request.
 */
const SAYS = /\bself\.(inspect|details) = (.*)/g;

test('what a component shows and tells has the type by which the page reads it', () => {
  const found = sourceFiles()
    .filter((file) => /^simulation\/(components|outside|userland)\//.test(file) && !isTest(file))
    .flatMap((file) => [...read(file).matchAll(SAYS)].map(([, what, how]) => ({ file, what, how })));
  expect(found.length).toBeGreaterThan(10);
  const untyped = found.filter(({ file, what, how }) => {
    const [, , component] = file.split('/');
    const type = what === 'inspect' ? `(): InspectionOf<'${component}'> =>` : `(topic): DetailsOf<'${component}'> |`;
    return !how!.startsWith(type);
  });
  expect(untyped, 'self.inspect = (): InspectionOf<NAME> => …, with the type in protocol/insides').toEqual([]);
});
