/** Everything that a feature needs to run a cluster without a page and to read its objects. */
export * from '../simulation/cluster/objects.ts';
export { HeadlessCluster } from './headless-cluster.ts';
export { settle } from './settle.ts';
