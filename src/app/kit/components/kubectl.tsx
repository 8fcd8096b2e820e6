import type { ComponentDescriptor } from './descriptor.ts';

export const kubectl: ComponentDescriptor = {
  id: 'kubectl',
  textKey: 'kubectl',
  place: 'above',
  always: true,
  unbreakable: true,
};
