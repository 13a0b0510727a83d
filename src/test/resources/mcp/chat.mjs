// OpenAI's own client at a node: chat.mjs ADDRESS TOKEN MODEL MESSAGE…; prints the models, and the reply as one object and as a stream.
import OpenAI from "openai";

const [address, apiKey, model, ...said] = process.argv.slice(2);
const client = new OpenAI({ baseURL: address + "/darm/v1", apiKey, maxRetries: 0 });
const messages = [{ role: "system", content: "Be helpful." }, ...said.map(text => ({ role: "user", content: [{ type: "text", text }] }))];
try {
  const models = (await client.models.list()).data.map(one => one.id);
  const [whole, streamed] = await Promise.all([
    client.chat.completions.create({ model, messages, temperature: 0.7 }),
    client.chat.completions.stream({ model, messages }).finalContent(),
  ]);
  console.log(JSON.stringify({ models, whole: whole.choices[0].message.content, streamed }));
} catch (error) {
  console.log(JSON.stringify({ status: error.status, error: error.message }));
}
