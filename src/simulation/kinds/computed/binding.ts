import type { KubeObject } from '../../apimachinery/meta.ts';
import { declareKind } from '../declare.ts';

/** Listed in discovery as in v1.32. Clients bind a Pod through the `pods/binding` subresource. */
export const bindingKind = declareKind<KubeObject>({
  group: '',
  version: 'v1',
  kind: 'Binding',
  resource: 'bindings',
  shortNames: [],
  categories: [],
  namespaced: true,
  subresources: [],
  etcdPrefix: '',
});
