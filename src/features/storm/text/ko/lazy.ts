export { storm } from './storm.ts';
