export { StorageGrowth as GrowthSection } from "./storage-growth.tsx";
