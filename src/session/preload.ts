// A headless cluster can't wait for code to download. Importing this file loads the whole simulation.
import '../simulation/cluster/preload.ts';
