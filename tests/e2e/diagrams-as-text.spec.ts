import { componentNodes, connections, copySelection, openEmptyDesign, pasteText } from "./support/canvas.ts";
import { componentNode } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";
import { clearDesign } from "./support/undo.ts";

const designText = `Fans reads 940/s writes 60/s -> CDN, API gateway
API gateway -> Search API: search, Booking API x2: book
Search API -> Elasticsearch x3
Booking API -> Redis: hold seat, PostgreSQL
Booking API ~> Kafka: sold
Kafka -> Mail worker x2 -> Amazon SES
CDN # Seat maps are images
`;

test("pasted text becomes a note or a diagram, which copies back as text", async ({ page }) => {
  await openEmptyDesign(page);

  await test.step("text syntax can be converted to a note", async () => {
    await pasteText(page, "web -> api\napi -> pg");
    await expect(componentNodes(page)).toHaveCount(3);
    await page.getByRole("button", { name: "Keep as text" }).click();
    await expect(componentNodes(page)).toHaveCount(0);
    await expect(page.getByRole("group", { name: /^Note: web -> api/ })).toBeVisible();
  });

  await test.step("a Mermaid flowchart in Markdown becomes components and groups", async () => {
    const chart = `# How it works

\`\`\`mermaid
flowchart LR
  user((Customer)) -->|HTTPS| gw[API gateway]
  subgraph vpc [VPC]
    api["Booking API"] --> db[(Bookings)]
  end
  gw --> api
  api -.-> queue[Job queue] --> worker[Mail worker]
  classDef green fill:#dfd
  class api green
\`\`\`
`;
    await pasteText(page, chart);
    await expect(componentNodes(page)).toHaveCount(6);
    await expect(connections(page)).toHaveCount(5);
    await expect(componentNode(page, "Bookings")).toBeVisible();
    await expect(page.getByText("Added 7 components.", { exact: true })).toBeVisible();
    await expect(page.getByRole("alert")).toHaveCount(0);
    await page.keyboard.press("Control+z");
    await expect(componentNodes(page)).toHaveCount(0);
  });

  await test.step("a Mermaid diagram without components becomes a note", async () => {
    await pasteText(page, "stateDiagram-v2\n[*] --> On");
    await expect(page.getByText(/^Pasted as a note\. Only Mermaid flowcharts/)).toBeVisible();
    await expect(componentNodes(page)).toHaveCount(0);
  });

  await test.step("quick add reads a sequence diagram", async () => {
    const field = page.getByRole("textbox", { name: "Quick add" });
    await field.fill("sequenceDiagram\nGateway->>Booking API: book\nBooking API-->>Gateway: 201");
    await expect(page.getByText(/^Adds journey book, 2 new components, 1 connection/)).toBeVisible();
    await field.press("Enter");
    await field.press("Escape");
    await expect(componentNodes(page)).toHaveCount(2);
    await expect(connections(page)).toHaveCount(1);
  });

  await test.step("a diagram that is pasted as text copies back as text that pastes the same", async () => {
    await clearDesign(page);
    await pasteText(page, designText);
    await expect(componentNodes(page)).toHaveCount(11);
    await expect(connections(page)).toHaveCount(10);
    await expect(page.getByText("Added 11 components.")).toBeVisible();
    await page.keyboard.press("Control+a");
    const copied = await copySelection(page);
    expect(copied.plain).toContain("  Booking API ~> Kafka: label: sold\n");

    // The HTML clipboard data contains the full components, so pasting adds duplicates instead of matching existing
    // names.
    await pasteText(page, copied.plain, copied.html);
    await expect(componentNodes(page)).toHaveCount(22);
    await page.keyboard.press("Control+z");
    await expect(componentNodes(page)).toHaveCount(11);

    await openEmptyDesign(page);
    await pasteText(page, copied.plain);
    await expect(connections(page)).toHaveCount(10);
    await page.keyboard.press("Control+a");
    expect((await copySelection(page)).plain).toBe(copied.plain);
  });
});
