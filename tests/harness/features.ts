// Importing this gives the page all its features, as src/main.tsx does. Component tests already have them.
import { registerFeatures } from '../../src/app/registry/feature/index.ts';
import { features } from '../../src/features/registry.ts';

registerFeatures(features);
