// OpenAI's own client at a node: chat.mjs ADDRESS TOKEN MODEL MESSAGE…; prints the models, and the reply as one object and as a stream, by both of its interfaces.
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
  const input = said.map(text => ({ role: "user", content: [{ type: "input_text", text }] }));
  const [response, streamedResponse] = await Promise.all([
    client.responses.create({ model, input: said.length === 1 ? said[0] : input }),
    client.responses.stream({ model, input }).finalResponse(),
  ]);
  console.log(JSON.stringify({
    models,
    retrieved: (await client.models.retrieve(model)).id,
    whole: whole.choices[0].message.content,
    streamed,
    response: response.output_text,
    streamedResponse: streamedResponse.output[0].content[0].text,
  }));
} catch (error) {
  console.log(JSON.stringify({ status: error.status, error: error.message }));
}
