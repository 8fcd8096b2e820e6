// Importing this gives the page all its features, as src/main.tsx does. Component tests already have them.
import { registerFeatures } from '../../src/app/feature-api/index.ts';

// The registry leads to nearly all of the page. `--changed` doesn't follow a computed path, so it selects a test only for
// what that test imports itself.
const REGISTRY = '../../src/features/registry.ts';
const { features } = (await import(/* @vite-ignore */ REGISTRY)) as typeof import('../../src/features/registry.ts');

registerFeatures(features);
