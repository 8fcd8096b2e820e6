// Importing this gives the page all its features, as src/main.tsx does. Component tests already have them.
import { registerFeatures } from '../../src/app/feature-api/index.ts';
import { features } from '../../src/features/registry.ts';

registerFeatures(features);
