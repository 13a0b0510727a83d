openapi: 3.0.3
info:
  title: DARM node
  version: "1"
  description: >
    Every node of a deployment serves this interface on its management port. Times are ISO 8601 in UTC, hashes are
    hexadecimal, confidences lie between 0 and 1, absent values are left out. Endpoints with the bearer scheme need the
    token that the node made on its first start (darm.gateway.token-file). A request for a host name that the node does not
    serve (darm.gateway.hosts) gets 421, one that a page of another site sent 403, on every path of this port.
servers:
  - url: http://127.0.0.1:8551
    description: the first node of cluster-configs/local
paths:
  /darm:
    get:
      summary: The console page
      responses:
        "200": {description: a page that needs no other file, content: {text/html: {schema: {type: string}}}}
  /darm/console/{file}:
    get:
      summary: A file of the console page
      parameters:
        - {name: file, in: path, required: true, schema: {type: string}}
      responses:
        "200": {description: the file, content: {text/css: {schema: {type: string}}, application/javascript: {schema: {type: string}}}}
        "404": {$ref: "#/components/responses/Error"}
  /darm/ask:
    post:
      summary: Ask a question
      description: Answers from memory with sources and confidence, or abstains and says why.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [question]
              additionalProperties: false
              properties:
                question: {type: string, description: at least one word; at most darm.gateway.max-question-size bytes of UTF-8}
                after: {type: array, maxItems: 20, items: {type: string}, description: 'the questions before it in the conversation, the latest last, so that it may say "it"'}
                difficulty: {type: number, minimum: 0, maximum: 1, default: 0.5, description: for the choice of a language model}
                budget: {$ref: "#/components/schemas/Budget"}
                source: {type: string, description: "only from this document or folder, or from what this agent told: notes/garden.md, notes/, agent:alice"}
                project: {type: string, description: only from what agents told who worked on this project}
                for-project: {type: string, description: without what agents told while they worked on another project than this}
                for-user: {type: string, description: "without what agents told for another user than this, which their names have behind an @"}
                as-of: {type: string, description: "what was so on this day or at this time, by the dates of the sources, and for what has none by when it was agreed on"}
                known-at: {type: string, description: what long-term memory said on this day or at this time; not together with as-of}
                tier: {type: string, enum: [stm, ltm], description: only from what this memory holds}
                standing: {type: string, enum: [held, contested, quarantined], description: only from claims of this standing}
                since: {type: string, description: "only from what was agreed on from this day or time on: 2026-03-04, 2026-03-04T05:06:07Z"}
            example: {question: Which port does Artery listen on?}
      responses:
        "200": {description: an answer or an abstention, content: {application/json: {schema: {$ref: "#/components/schemas/Answer"}}}}
        "400": {$ref: "#/components/responses/Error"}
        "413": {$ref: "#/components/responses/Error"}
        "415": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
        "504": {$ref: "#/components/responses/Error"}
  /darm/recall:
    post:
      summary: Find what memory holds on a text
      description: Single claims with their sources, the best first; for people who want to read on, and for agents that answer themselves.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [text]
              additionalProperties: false
              properties:
                text: {type: string, description: a question or some words; at most darm.gateway.max-question-size bytes of UTF-8}
                most: {type: integer, minimum: 1, maximum: 30, default: 10}
                quick: {type: boolean, default: false, description: "by words and vectors alone, where a reranker runs; takes a tenth of the time"}
                source: {type: string, description: "only what stands in this document or folder, or was told by this agent: notes/garden.md, notes/, agent:alice, agent:alice/shop"}
                project: {type: string, description: only what agents told who worked on this project}
                for-project: {type: string, description: without what agents told while they worked on another project than this}
                for-user: {type: string, description: "without what agents told for another user than this, which their names have behind an @"}
                as-of: {type: string, description: "what was so on this day or at this time, by the dates of the sources, and for what has none by when it was agreed on"}
                known-at: {type: string, description: what long-term memory said on this day or at this time; not together with as-of}
                tier: {type: string, enum: [stm, ltm], description: only what this memory holds}
                standing: {type: string, enum: [held, contested, quarantined], description: only claims of this standing}
                since: {type: string, description: "only what was agreed on from this day or time on: 2026-03-04, 2026-03-04T05:06:07Z"}
            example: {text: ports of the gateway, most: 5}
      responses:
        "200": {description: what was found, content: {application/json: {schema: {$ref: "#/components/schemas/Finds"}}}}
        "400": {$ref: "#/components/responses/Error"}
        "413": {$ref: "#/components/responses/Error"}
        "415": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
        "504": {$ref: "#/components/responses/Error"}
  /darm/ingest:
    post:
      summary: Feed documents
      description: >
        A receipt per document, in order. ACCEPTED and UNCHANGED are given only when the document is durable on two nodes
        (on one when the node is alone). A document that cannot be taken is SKIPPED with its reason; one that could not be
        made durable is FAILED and may be fed again. The others go on. With
        application/x-ndjson each line of the body is one document and each line of the reply one receipt, sent as soon as
        it is settled.
      security: [{token: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [documents]
              additionalProperties: false
              properties:
                documents: {type: array, items: {$ref: "#/components/schemas/Document"}}
          application/x-ndjson:
            schema: {$ref: "#/components/schemas/Document"}
      responses:
        "200":
          description: the receipts
          content:
            application/json:
              schema:
                type: object
                required: [results]
                properties:
                  results: {type: array, items: {$ref: "#/components/schemas/Receipt"}}
            application/x-ndjson:
              schema: {$ref: "#/components/schemas/Receipt"}
        "400": {$ref: "#/components/responses/Error"}
        "401": {$ref: "#/components/responses/Error"}
        "413": {$ref: "#/components/responses/Error"}
        "415": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/convert:
    post:
      summary: Make text of a file of another format
      description: >
        HTML, PDF, Word, Excel, PowerPoint, OpenDocument, EPUB, mail and exported chats become documents as /darm/ingest takes them; nothing is stored. The file is read by a process
        of its own with limits on time and memory, one file at a time. It may have 32 MiB, and give 16 MiB of text.
      security: [{token: []}]
      parameters:
        - {name: name, in: query, required: true, schema: {type: string}, description: "of the file; its ending tells the format, and the documents are called by it"}
      requestBody:
        required: true
        content:
          application/x-darm-file:
            schema: {type: string, format: binary}
      responses:
        "200":
          description: its documents; none where it is of no other format, and can be fed as it is
          content:
            application/json:
              schema:
                type: object
                required: [documents, leftOut]
                properties:
                  leftOut: {type: string, description: "what the file holds that was not read, in words for people; empty where there is nothing"}
                  documents:
                    type: array
                    items:
                      type: object
                      required: [uri, format, text]
                      properties:
                        uri: {type: string}
                        format: {type: string, enum: [markdown, text]}
                        text: {type: string}
        "400": {$ref: "#/components/responses/Error"}
        "401": {$ref: "#/components/responses/Error"}
        "403": {$ref: "#/components/responses/Error"}
        "409": {$ref: "#/components/responses/Error"}
        "413": {$ref: "#/components/responses/Error"}
        "415": {$ref: "#/components/responses/Error"}
        "422": {$ref: "#/components/responses/Error"}
        "429": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/feedback:
    post:
      summary: Say whether an answer was good, or a claim is right
      description: With the token of the nodes, a thumb down keeps that answer from that question, at this node and at all that keep branches, also after a start. A thumb on a claim changes its salience while it waits for the heads, and whether adapters learn it as approved. An agent may judge its own answers only, and that is counted but changes no answer.
      security: [{token: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                undo: {type: string, description: "by itself: a question, of which all thumbs down are taken back"}
                answer: {type: string, description: the id of an answer that this node or one of its teams gave}
                claim: {type: string, description: the id of a claim instead}
                vote: {type: string, enum: [up, down]}
      responses:
        "200": {description: taken, content: {application/json: {schema: {type: object, properties: {answer: {type: string}, claim: {type: string}, vote: {type: string}, undone: {type: integer}}}}}}
        "400": {$ref: "#/components/responses/Error"}
        "401": {$ref: "#/components/responses/Error"}
        "403": {$ref: "#/components/responses/Error"}
        "404": {$ref: "#/components/responses/Error"}
        "415": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/answers:
    get:
      summary: The latest questions of this node, as its episodic buffers hold them; also those that got no answer
      security: [{token: []}]
      responses:
        "200":
          description: "the newest first, each with id, question, time, claims (none where it got no answer), confidence, uncertainty, reward and salience"
          content: {application/json: {schema: {type: object, required: [answers, node], properties: {answers: {type: array, items: {type: object}}, node: {type: string}}}}}
        "401": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/answers/{id}:
    get:
      summary: The way of a question through the tiers, for one of the latest answers of this node; with an agent's token, for one that this agent got
      security: [{token: []}]
      parameters:
        - {name: id, in: path, required: true, schema: {type: string}}
      responses:
        "200":
          description: the stages in their order; claims as they stand now
          content:
            application/json:
              schema:
                type: object
                required: [id, question, stages, node]
                properties:
                  id: {type: string}
                  question: {type: string}
                  node: {type: string}
                  stages:
                    type: array
                    items:
                      type: object
                      required: [stage, said, claims]
                      properties:
                        stage: {type: string, enum: [RRC, STM, LTM, STEP, MODEL, THOUGHT, RANKER, GATE, DEBATE, REWARD]}
                        said: {type: string}
                        claims: {type: array, items: {$ref: "#/components/schemas/Side"}}
        "401": {$ref: "#/components/responses/Error"}
        "404": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/memory/archive:
    get:
      summary: The claims that this node read and let go without the heads' agreement
      responses:
        "200":
          description: as many at most as short-term memory holds
          content:
            application/json:
              schema:
                type: object
                required: [claims, full, node]
                properties:
                  node: {type: string}
                  full: {type: boolean, description: whether older ones may have given way}
                  claims:
                    type: array
                    items:
                      type: object
                      required: [id, sources, why]
                      properties:
                        id: {type: string}
                        sources: {type: array, items: {$ref: "#/components/schemas/Source"}}
                        why: {type: string, enum: [EXPIRED, REJECTED, EVICTED]}
        "503": {$ref: "#/components/responses/Error"}
  /darm/memory/import:
    post:
      summary: Feed what still held in an export; the heads vote on it like on anything else
      description: With the token of an agent every entry becomes a word of that agent, at its usual pace.
      security: [{token: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [name, entries]
              properties:
                name: {type: string, description: "documents come under imported/NAME/, in the place of those that were imported so before; so each page of an export needs a name of its own"}
                entries: {type: array, items: {type: object}, description: as /darm/memory/export gives them}
      responses:
        "200":
          description: all is durable but what is refused
          content:
            application/json:
              schema:
                type: object
                required: [documents, words, passedOver, refused]
                properties:
                  documents: {type: integer}
                  words: {type: integer, description: of agents}
                  passedOver: {type: integer, description: "entries that no longer held, and words that were withdrawn here since"}
                  refused: {type: array, items: {type: string}}
        "400": {$ref: "#/components/responses/Error"}
        "401": {$ref: "#/components/responses/Error"}
        "413": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/memory/standings:
    post:
      summary: How long-term memory holds many claims, and from which sources
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [claims]
              properties:
                claims: {type: array, maxItems: 1000, items: {type: string}, description: their ids}
      responses:
        "200":
          description: those that it has or had, by their ids
          content:
            application/json:
              schema:
                type: object
                required: [claims]
                properties:
                  claims:
                    type: object
                    additionalProperties:
                      type: object
                      required: [standing, sources]
                      properties:
                        standing: {type: string}
                        sources: {type: array, items: {type: string}, description: their URIs}
        "400": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/memory/export:
    get:
      summary: A page of long-term memory with its provenance, the newest first
      parameters:
        - {name: before, in: query, schema: {type: integer, minimum: 0}, description: next of the page before; the same on every node}
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 1000, default: 1000}}
      responses:
        "200":
          description: up to 1,000 entries of any standing
          content:
            application/json:
              schema:
                type: object
                required: [entries]
                properties:
                  next: {type: integer, description: absent at the end}
                  entries:
                    type: array
                    items:
                      type: object
                      required: [id, text, sources, standing, support, confidence, commitment, height, held]
                      properties:
                        id: {type: string}
                        text: {type: string}
                        triple: {type: object, properties: {subject: {type: string}, relation: {type: string}, object: {type: string}}}
                        sources: {type: array, items: {$ref: "#/components/schemas/Source"}}
                        standing: {type: string, enum: [HELD, CONTESTED, WITHDRAWN, SUPERSEDED, QUARANTINED]}
                        support: {type: string}
                        confidence: {type: number}
                        commitment: {type: string, description: by which the block at height names it}
                        height: {type: integer}
                        held: {type: array, items: {type: string}, description: "the times at which memory began and ceased to say it, by turns"}
                        supersededBy: {type: string}
        "400": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/memory:
    get:
      summary: Look into memory
      parameters:
        - {name: source, in: query, schema: {type: string}, description: "only what stands in this document or folder, or was told by this agent"}
        - {name: project, in: query, schema: {type: string}, description: only what agents told who worked on this project}
        - {name: tier, in: query, schema: {type: string, enum: [stm, ltm]}, description: only what this memory holds}
        - {name: standing, in: query, schema: {type: string, enum: [held, contested, withdrawn, superseded, quarantined]}, description: only claims of this standing}
        - {name: since, in: query, schema: {type: string}, description: "only what was agreed on, or first heard of, from this day or time on"}
        - {name: text, in: query, schema: {type: string}, description: "those that have the letters of each word of this text, or stand in the document of this URI; all when absent. The newest of long-term memory first"}
        - {name: limit, in: query, schema: {type: integer, minimum: 1, default: 50}, description: at most darm.gateway.max-memory-entries}
      responses:
        "200":
          description: the entries
          content:
            application/json:
              schema:
                type: object
                required: [entries]
                properties:
                  entries: {type: array, items: {$ref: "#/components/schemas/MemoryEntry"}}
        "400": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/memory/forget:
    post:
      summary: Forget an entry of long-term memory, for good
      description: >
        The head that is asked gathers the consent of a quorum of heads and puts a tombstone into a block. Every node then
        destroys the key of the entry's text and drops it from all its memories; a node that is down does so when it catches
        up. The reply comes when the block is applied at this node. Asking again does no harm.
      security: [{token: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [id]
              additionalProperties: false
              properties:
                id: {type: string, description: the commitment or claim id of an entry of long-term memory}
                reason: {type: string, enum: [requested, personal, confidential, legal], default: requested, description: stands in the block}
      responses:
        "200":
          description: forgotten
          content:
            application/json:
              schema:
                type: object
                required: [commitments, height]
                properties:
                  commitments: {type: array, items: {type: string}, description: whose bodies can no longer be read}
                  height: {type: integer, description: of the block that says so}
                  swarm: {$ref: "#/components/schemas/SwarmLoss"}
        "400": {$ref: "#/components/responses/Error"}
        "401": {$ref: "#/components/responses/Error"}
        "404": {$ref: "#/components/responses/Error"}
        "415": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
        "504": {$ref: "#/components/responses/Error"}
  /darm/memory/{id}:
    get:
      summary: One entry of memory
      parameters:
        - {name: id, in: path, required: true, schema: {type: string}, description: its commitment or its claim's id}
      responses:
        "200": {description: the entry, content: {application/json: {schema: {$ref: "#/components/schemas/MemoryEntry"}}}}
        "404": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/documents:
    get:
      summary: The documents that were fed
      parameters:
        - {name: below, in: query, schema: {type: string}, description: "a folder, or agent:<name>; all but what agents told when absent"}
        - {name: limit, in: query, schema: {type: integer, minimum: 1}, description: at most darm.gateway.max-memory-entries}
      responses:
        "200":
          description: their URIs, by name, and how many there are in all
          content:
            application/json:
              schema:
                type: object
                required: [documents, all]
                properties:
                  documents: {type: array, items: {type: string}}
                  all: {type: integer}
        "400": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/documents/text:
    get:
      summary: One document in its passages
      parameters:
        - {name: uri, in: query, required: true, schema: {type: string}}
      responses:
        "200":
          description: the newest version
          content:
            application/json:
              schema:
                type: object
                required: [uri, time, passages]
                properties:
                  uri: {type: string}
                  time: {type: string}
                  passages:
                    type: array
                    items:
                      type: object
                      required: [line, text, hash]
                      properties:
                        line: {type: integer, minimum: 1}
                        heading: {type: string}
                        text: {type: string}
                        hash: {type: string, description: by which votes and sources name it}
        "400": {$ref: "#/components/responses/Error"}
        "404": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/remember:
    post:
      summary: Tell memory something as an agent
      description: >
        Takes a sentence or a few in the name of an agent, and says what became of them: whether memory knew them and what contradicts them.
        The reply comes when they are durable on two nodes, or on this one while it reaches no other. The heads vote on them afterwards; until a document or other agents say so too,
        they are one agent's word. A token of an agent (`./darm agent`) speaks for that agent alone.
      security: [{token: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [text]
              additionalProperties: false
              properties:
                text: {type: string, maxLength: 16000}
                about: {type: string, maxLength: 200, description: "what the text is about, where it does not say so itself"}
                kind: {type: string, maxLength: 200, description: "what that is: a person, a project"}
                relation: {type: string, maxLength: 200, description: in which it stands to what the text names}
                agent: {type: string, maxLength: 64, description: who speaks; may be left out with an agent's token}
                project: {type: string, maxLength: 64}
                session: {type: string, maxLength: 64}
                time: {type: string, format: date-time, description: "when an agent with a key signed it, to the second"}
                signature: {type: string, description: "its public key and its signature, as `./darm mcp --key` makes them; only with time"}
                said: {type: string, format: date-time, description: "when another memory was told it, for imports; only with the node's own token. Such a word corrects no other, and is refused where the same word of that session and day was forgotten since. A time to come counts as now"}
                was: {type: string, description: "the address that it had there; only with said. It is refused too where this fleet has forgotten it at that address"}
            example: {agent: alice, text: The gateway listens on port 8558.}
      responses:
        "200": {description: what became of it, content: {application/json: {schema: {$ref: "#/components/schemas/Remembered"}}}}
        "400": {$ref: "#/components/responses/Error"}
        "401": {$ref: "#/components/responses/Error"}
        "403": {$ref: "#/components/responses/Error"}
        "409": {$ref: "#/components/responses/Error"}
        "413": {$ref: "#/components/responses/Error"}
        "415": {$ref: "#/components/responses/Error"}
        "429": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/words:
    post:
      summary: Tell memory several things at once as one agent
      description: >
        Each word is a body as /darm/remember takes it. When one of them would be refused, or all together are more than the agent may tell
        now, none is stored. When the fleet fails to store one (503), the error says how many before it are stored.
      security: [{token: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [words]
              additionalProperties: false
              properties:
                words: {type: array, minItems: 1, maxItems: 1000, items: {type: object}}
                corrects: {type: boolean, default: true, description: whether earlier words of the agent that cannot be true beside these are withdrawn}
            example: {words: [{agent: alice, about: The gateway, text: listens on port 8558}]}
      responses:
        "200":
          description: what became of each
          content:
            application/json:
              schema:
                type: object
                required: [told]
                properties:
                  told: {type: array, items: {$ref: "#/components/schemas/Remembered"}}
        "400": {$ref: "#/components/responses/Error"}
        "401": {$ref: "#/components/responses/Error"}
        "403": {$ref: "#/components/responses/Error"}
        "409": {$ref: "#/components/responses/Error"}
        "413": {$ref: "#/components/responses/Error"}
        "415": {$ref: "#/components/responses/Error"}
        "429": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/history:
    get:
      summary: The life of a claim
      description: Where it was read, who voted on it and how, what it contested and what superseded it.
      parameters:
        - {name: claim, in: query, required: true, schema: {type: string}, description: "its id, or words; then it is the claim that comes nearest"}
        - {name: for-project, in: query, schema: {type: string}, description: leaves out what was told for another project}
        - {name: for-user, in: query, schema: {type: string}, description: leaves out what was told for another user}
      responses:
        "200": {description: the life of the claim, content: {application/json: {schema: {$ref: "#/components/schemas/History"}}}}
        "400": {$ref: "#/components/responses/Error"}
        "404": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/graph/path:
    get:
      summary: The claims of long-term memory that lead from one thing to another
      parameters:
        - {name: from, in: query, required: true, schema: {type: string}}
        - {name: to, in: query, required: true, schema: {type: string}}
        - {name: by, in: query, schema: {type: string, enum: [trust, steps], default: trust}, description: "the claims that are trusted most, or the fewest"}
      responses:
        "200":
          description: one path, or none
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Paths"}
        "400": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/graph/around:
    get:
      summary: The things that are nearest to one, each with the path there
      parameters:
        - {name: name, in: query, required: true, schema: {type: string}}
        - {name: k, in: query, schema: {type: integer, minimum: 1, maximum: 100, default: 10}}
      responses:
        "200":
          description: the nearest first
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Paths"}
        "400": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/graph/audit:
    get:
      summary: The paths from which a statement follows, and those that contradict it
      parameters:
        - {name: claim, in: query, required: true, schema: {type: string}}
      responses:
        "200":
          description: both empty where memory does not say
          content:
            application/json:
              schema:
                type: object
                required: [supporting, contradicting]
                properties:
                  supporting: {type: array, items: {$ref: "#/components/schemas/Path"}}
                  contradicting: {type: array, items: {$ref: "#/components/schemas/Path"}}
        "400": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/graph/laws:
    get:
      summary: What holds of relations, as declared and as learned from long-term memory
      responses:
        "200":
          description: the declared ones first
          content:
            application/json:
              schema:
                type: object
                required: [laws]
                properties:
                  laws:
                    type: array
                    items:
                      type: object
                      required: [kind, relation, other, learned, said]
                      properties:
                        kind: {type: string, enum: [FUNCTIONAL, SYMMETRIC, INVERSE, DISJOINT, NAMING]}
                        relation: {type: string}
                        other: {type: string}
                        learned: {type: boolean}
                        said: {type: string}
        "503": {$ref: "#/components/responses/Error"}
  /darm/graph:
    get:
      summary: What agents told, by the things that it is about
      description: The same as the memory server of the Model Context Protocol keeps; what was told just now is there at once.
      parameters:
        - {name: name, in: query, schema: {type: array, items: {type: string}}, explode: true, description: these things only; all when absent}
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 5000, default: 5000}, description: so many of the newest words are read}
        - {name: for-project, in: query, schema: {type: string}, description: leaves out what was told for another project}
        - {name: for-user, in: query, schema: {type: string}, description: leaves out what was told for another user}
      responses:
        "200":
          description: the things and their relations
          content:
            application/json:
              schema:
                type: object
                required: [entities, relations, complete, outOfReach]
                properties:
                  entities:
                    type: array
                    items:
                      type: object
                      required: [name, observations]
                      properties:
                        name: {type: string}
                        kind: {type: string}
                        observations:
                          type: array
                          items:
                            type: object
                            required: [text, source]
                            properties:
                              text: {type: string}
                              source: {type: string, description: what withdraws it}
                              kind: {type: string, description: "of the thing, as this word says it"}
                              support: {type: string, description: who stands behind it}
                              against: {type: array, items: {type: string}, description: the other side of its contest}
                              disbelieved: {type: boolean, description: "whether the heads voted against any of it, or what they hold says otherwise and weighs more"}
                  relations:
                    type: array
                    items:
                      type: object
                      required: [from, relation, to, source]
                      properties:
                        from: {type: string}
                        relation: {type: string}
                        to: {type: string}
                        source: {type: string}
                        support: {type: string}
                        against: {type: array, items: {type: string}}
                        disbelieved: {type: boolean}
                  complete: {type: boolean, description: "whether all were looked at; of very many only the newest are"}
                  outOfReach: {type: integer, description: "words that are missing, for no node in reach has their text"}
        "400": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/conflicts:
    get:
      summary: Claims that contradict each other
      description: The contests that are open, with both sides and the votes for each, and what was voted down.
      parameters:
        - {name: for-project, in: query, schema: {type: string}, description: leaves out what was told for another project}
        - {name: for-user, in: query, schema: {type: string}, description: leaves out what was told for another user}
      responses:
        "200":
          description: the contests
          content:
            application/json:
              schema:
                type: object
                required: [conflicts, disputes, votedDown, node]
                properties:
                  disputes:
                    type: array
                    description: "those of the newest 100 words of agents against which another agent or a document says otherwise, without a contest"
                    items:
                      type: object
                      required: [claim, against]
                      properties:
                        claim: {$ref: "#/components/schemas/Side"}
                        against: {type: array, items: {$ref: "#/components/schemas/Side"}}
                  votedDown:
                    type: array
                    description: "the latest 20 claims that this node read and the heads voted against, each with what they hold instead; other nodes know others"
                    items:
                      type: object
                      required: [claim, against]
                      properties:
                        claim: {$ref: "#/components/schemas/Side"}
                        against: {type: array, items: {$ref: "#/components/schemas/Side"}}
                  conflicts:
                    type: array
                    items:
                      type: object
                      required: [held, challenging, votesHeld, votesChallenging, since, dueAt, tied]
                      properties:
                        held: {type: array, items: {$ref: "#/components/schemas/Side"}}
                        challenging: {type: array, items: {$ref: "#/components/schemas/Side"}}
                        votesHeld: {type: integer}
                        votesChallenging: {type: integer}
                        since: {type: string}
                        dueAt: {type: string, description: from when on it is decided by the votes that there are}
                        tied: {type: boolean, description: "that time is over, and as many agents say one side as the other: the next source decides"}
                  node: {type: string}
        "400": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/agents:
    get:
      summary: What each agent asked of this node
      description: Requests and bytes of those that show the token of an agent, since the node started.
      responses:
        "200":
          description: the agents by their names
          content:
            application/json:
              schema:
                type: object
                required: [agents]
                properties:
                  agents:
                    type: object
                    additionalProperties:
                      type: object
                      required: [requests, refused, bytesIn, bytesOut, last]
                      properties:
                        requests: {type: integer, description: within its rights}
                        refused: {type: integer}
                        bytesIn: {type: integer, description: of the bodies of its requests}
                        bytesOut: {type: integer, description: of the bodies of the answers}
                        last: {type: string, description: when it last asked}
  /darm/retract:
    post:
      summary: Take back one claim of what an agent told
      description: >
        The other claims of that word are told again, each as a word of its own, and the word is withdrawn. So are those among
        its latest 50 by which the agent has repeated the claim for that project and thing; where the reply has something to sign, call again after that. Takes the same rights as
        /darm/withdraw.
      security: [{token: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [source, claim]
              additionalProperties: false
              properties:
                source: {type: string, description: "the word, as /darm/history names it"}
                claim: {type: string, description: the id of the claim}
      responses:
        "200": {description: what is taken back, content: {application/json: {schema: {$ref: "#/components/schemas/Replaced"}}}}
        "400": {$ref: "#/components/responses/Error"}
        "401": {$ref: "#/components/responses/Error"}
        "403": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/withdraw:
    post:
      summary: Withdraw all that rests on a source
      description: >
        Empties each document of the source, so that a quorum of heads withdraws what no other source says. Ask again to see how far that
        is. An agent may withdraw what it told itself; for the rest it needs the right to forget.
      security: [{token: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [source]
              additionalProperties: false
              properties:
                source: {type: string, description: "a document, a folder that ends with /, or agent:<name>, as answers name their sources"}
      responses:
        "200":
          description: how far it is
          content:
            application/json:
              schema:
                type: object
                required: [source, documents, left, blocks]
                properties:
                  source: {type: string}
                  documents: {type: integer, description: emptied by this request}
                  left: {type: integer, description: entries of memory that still rest on it}
                  blocks: {type: array, items: {type: integer}, description: heights of the blocks that say so}
                  swarm: {$ref: "#/components/schemas/SwarmLoss"}
                  record: {type: string, description: "the id under which the node signed the withdrawal in the branch agents, for /darm/branches/proof; absent where the request only looked how far the heads are, or the node keeps no branches"}
        "400": {$ref: "#/components/responses/Error"}
        "401": {$ref: "#/components/responses/Error"}
        "403": {$ref: "#/components/responses/Error"}
        "404": {$ref: "#/components/responses/Error"}
        "415": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/v1/models:
    get:
      summary: Memory and the teams, as OpenAI's clients list models
      responses:
        "200":
          description: "data, each with the id memory or team/NAME"
          content: {application/json: {schema: {type: object}}}
        "503": {$ref: "#/components/responses/Error"}
  /darm/v1/models/{name}:
    get:
      summary: One of these
      parameters:
        - {name: name, in: path, required: true, schema: {type: string}, description: "memory, or team%2FNAME"}
      responses:
        "200":
          description: as in the list
          content: {application/json: {schema: {type: object}}}
        "404": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/v1/responses:
    post:
      summary: The same as chat completions, in the form of OpenAI's Responses API
      description: No conversation is kept, so previous_response_id and conversation are refused.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [model, input]
              properties:
                model: {type: string, description: "memory, or team/NAME"}
                input: {description: "the question, or a list of messages"}
                stream: {type: boolean, default: false}
      responses:
        "200":
          description: a response with one message, which has the answer and its sources
          content: {application/json: {schema: {type: object}}, text/event-stream: {schema: {type: string}}}
        "400": {$ref: "#/components/responses/Error"}
        "401": {$ref: "#/components/responses/Error"}
        "404": {$ref: "#/components/responses/Error"}
        "409": {$ref: "#/components/responses/Error"}
        "429": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/v1/chat/completions:
    post:
      summary: A question to memory or a task for a team, as OpenAI's clients ask a model
      description: >
        The last message of the user is the question; for memory the user's earlier ones say what "it" is. Other fields and messages are passed over.
        A team takes the right to write, and its run ends some ten seconds after the client has left. A run that finds no model or no room within a second is a 503.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [model, messages]
              properties:
                model: {type: string, description: "memory, or team/NAME"}
                messages: {type: array, items: {type: object}}
                stream: {type: boolean, default: false}
      responses:
        "200":
          description: a chat completion with the answer and its sources; for memory its id is that of the answer, and all tokens of a team count as completion tokens
          content: {application/json: {schema: {type: object}}, text/event-stream: {schema: {type: string}}}
        "400": {$ref: "#/components/responses/Error"}
        "401": {$ref: "#/components/responses/Error"}
        "404": {$ref: "#/components/responses/Error"}
        "409": {$ref: "#/components/responses/Error"}
        "429": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/mcp:
    post:
      summary: The Model Context Protocol, for agents
      description: >
        Streamable HTTP: each message is one request and has one answer. Versions 2024-11-05 to 2025-11-25 and 2026-07-28. A list of up to 100
        messages, as 2025-03-26 allows, has a list of answers.
        The tools have the rights of the token that comes with the message. Who has the node's own token speaks as the agent that the address
        names, or else under the program's own name: the answer to initialize has it in the header Mcp-Session-Id, which no node keeps.
      parameters:
        - {name: agent, in: query, schema: {type: string}, description: "who speaks; with an agent's token, that agent"}
        - {name: project, in: query, schema: {type: string}}
        - {name: session, in: query, schema: {type: string}}
        - {name: tools, in: query, schema: {type: string}, description: "the groups of tools to list, of memory, graph, audit and teams, parted by commas; memory and graph when absent"}
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, description: a message of JSON-RPC 2.0}
            example: {jsonrpc: "2.0", id: 1, method: tools/list}
      responses:
        "200": {description: the answer, content: {application/json: {schema: {type: object}}}}
        "202": {description: "taken; the message was a notification, which has no answer"}
        "400": {description: "no message of JSON-RPC, or wrong parameters", content: {application/json: {schema: {type: object}}}}
        "404": {description: no such method, content: {application/json: {schema: {type: object}}}}
        "413": {$ref: "#/components/responses/Error"}
        "415": {$ref: "#/components/responses/Error"}
  /darm/chain:
    get:
      summary: The chain in short
      responses:
        "200": {description: height, tip, validators and the newest blocks, content: {application/json: {schema: {$ref: "#/components/schemas/Chain"}}}}
        "503": {$ref: "#/components/responses/Error"}
  /darm/chain/validators:
    post:
      summary: Change the validators
      description: >
        Takes a change that is signed by those who must approve it: more than two thirds of the validators' power, or the
        holder of the seat alone when its power does not grow. The reply comes when it waits for a block; GET /darm/chain shows
        the validators from then on.
      security: [{token: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [change]
              additionalProperties: false
              properties:
                change: {type: string, description: its canonical bytes in hexadecimal}
      responses:
        "200":
          description: it waits for a block, or stands in one
          content:
            application/json:
              schema:
                type: object
                required: [payload, what]
                properties:
                  payload: {type: string, description: the hash of the payload}
                  what: {type: string}
        "400": {$ref: "#/components/responses/Error"}
        "401": {$ref: "#/components/responses/Error"}
        "409": {$ref: "#/components/responses/Error"}
        "413": {$ref: "#/components/responses/Error"}
        "415": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
        "504": {$ref: "#/components/responses/Error"}
  /darm/chain/rules:
    get:
      summary: The rules of the chain since its genesis
      description: >
        What blocks decided; a rule that no section states has its first value. The rules of the genesis are in
        GET /darm/chain/genesis.
      responses:
        "200":
          description: the rules by the height from which they are in force
          content:
            application/json:
              schema:
                type: object
                required: [height, last, changes]
                properties:
                  height: {type: integer, description: of the last block}
                  last: {type: string, description: what the next change must name}
                  changes:
                    type: array
                    items:
                      type: object
                      required: [from, sections]
                      properties:
                        from: {type: integer, description: the height of the first block under these rules}
                        sections:
                          type: object
                          additionalProperties:
                            type: object
                            additionalProperties: {type: array, items: {type: string}}
                        unknown: {type: string, description: what of them this node's build does not know}
        "503": {$ref: "#/components/responses/Error"}
        "504": {$ref: "#/components/responses/Error"}
    post:
      summary: Change the rules of the chain
      description: >
        Takes a change that validators with more than two thirds of the power have signed. The reply comes when it waits for a
        block; GET /darm/chain/rules shows it once a block has taken it.
      security: [{token: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [change]
              additionalProperties: false
              properties:
                change: {type: string, description: its canonical bytes in hexadecimal}
      responses:
        "200":
          description: it waits for a block, or stands in one
          content:
            application/json:
              schema:
                type: object
                required: [payload, what]
                properties:
                  payload: {type: string, description: the hash of the payload}
                  what: {type: string}
        "400": {$ref: "#/components/responses/Error"}
        "401": {$ref: "#/components/responses/Error"}
        "409": {$ref: "#/components/responses/Error"}
        "413": {$ref: "#/components/responses/Error"}
        "415": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
        "504": {$ref: "#/components/responses/Error"}
  /darm/chain/evidence:
    post:
      summary: Hand in evidence against a validator
      description: >
        Takes two votes of one type, or two proposals, that a validator signed for one height and round. The reply comes when the
        evidence waits for a block, which takes the validator's seat away; it is refused when the key has no seat.
      security: [{token: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [evidence]
              additionalProperties: false
              properties:
                evidence: {type: string, description: its canonical bytes in hexadecimal}
      responses:
        "200":
          description: it waits for a block, or stands in one
          content:
            application/json:
              schema:
                type: object
                required: [payload, what]
                properties:
                  payload: {type: string, description: the hash of the payload}
                  what: {type: string}
        "400": {$ref: "#/components/responses/Error"}
        "401": {$ref: "#/components/responses/Error"}
        "409": {$ref: "#/components/responses/Error"}
        "413": {$ref: "#/components/responses/Error"}
        "415": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
        "504": {$ref: "#/components/responses/Error"}
  /darm/chain/verify:
    get:
      summary: Check every block of this node's chain
      responses:
        "200": {description: the outcome, content: {application/json: {schema: {$ref: "#/components/schemas/ChainCheck"}}}}
        "503": {$ref: "#/components/responses/Error"}
  /darm/chain/genesis:
    get:
      summary: The file of the chain's genesis
      description: The same that a deployment has and that `./darm chain backup` keeps. Compare its hash with one from elsewhere before you trust it.
      responses:
        "200": {description: the file, content: {application/json: {schema: {type: object}}}}
        "503": {$ref: "#/components/responses/Error"}
  /darm/chain/export:
    get:
      summary: Blocks of the chain as a file that proves itself
      description: >
        The bytes that `./darm chain export` writes of this node, or with "from" those that `./darm chain backup` adds; the name of a
        backup's file is in Content-Disposition. The node does not verify once more what it keeps: whoever has the genesis does, as
        `./darm chain restore` before it writes. The file is streamed and never whole in memory. When blocks go while it is read, the
        connection breaks off and the file lacks its end, so that it is refused.
      parameters:
        - {name: from, in: query, schema: {type: integer, minimum: 1, default: 1}, description: the first height}
        - {name: to, in: query, schema: {type: integer, minimum: 1}, description: "the last height, not below the first; the newest block's when absent"}
      responses:
        "200": {description: the file, content: {application/octet-stream: {schema: {type: string, format: binary}}}}
        "400": {$ref: "#/components/responses/Error"}
        "404": {$ref: "#/components/responses/Error"}
        "410": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
        "504": {$ref: "#/components/responses/Error"}
  /darm/chain/light:
    get:
      summary: Follow this node's chain by its headers
      description: >
        What `./darm chain light` does, done by the node itself over its own headers and without witnesses: good to watch a node, no
        proof to who does not trust it.
      parameters:
        - {name: trust-height, in: query, schema: {type: integer, minimum: 1}, description: of the block to begin with; the genesis when absent}
        - {name: trust-hash, in: query, schema: {type: string}, description: its hash; given with trust-height or not at all}
        - {name: trust-days, in: query, schema: {type: integer, minimum: 1, maximum: 36500, default: 14}, description: how long a header is trusted}
        - {name: to, in: query, schema: {type: integer, minimum: 1}, description: the height to come to; the newest block's when absent}
      responses:
        "200": {description: where the headers lead, content: {application/json: {schema: {$ref: "#/components/schemas/LightCheck"}}}}
        "400": {$ref: "#/components/responses/Error"}
        "404": {$ref: "#/components/responses/Error"}
        "410": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
        "504": {$ref: "#/components/responses/Error"}
  /darm/chain/proof/verify:
    post:
      summary: Check a proof that a payload stands in the chain, or that a record is anchored in it
      description: >
        What `./darm chain proof --verify` does, against the genesis of this node alone; its chain is not asked. With "trusted", against
        the hash of the proof's block in place of the genesis: then no signatures are checked.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [proof]
              additionalProperties: false
              properties:
                proof: {type: string, description: "as /darm/chain/{height}/proof/{position} or /darm/branches/proof gives it; the body has at most darm.gateway.max-body-size bytes"}
                trusted: {type: string, description: 64 hexadecimal digits}
      responses:
        "200": {description: the outcome, content: {application/json: {schema: {$ref: "#/components/schemas/ProofCheck"}}}}
        "400": {$ref: "#/components/responses/Error"}
        "413": {$ref: "#/components/responses/Error"}
        "415": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/chain/checkpoint:
    get:
      summary: The newest checkpoint of the log of block headers
      description: A signed note of c2sp.org/tlog-checkpoint. The log is that of c2sp.org/tlog-tiles with the prefix /darm/chain.
      responses:
        "200": {description: the note, content: {text/plain: {schema: {type: string}}}}
        "404": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/chain/consistency/{from}/{to}:
    get:
      summary: The proof that the log of block headers only grew
      parameters:
        - {name: from, in: path, required: true, schema: {type: integer, minimum: 1}}
        - {name: to, in: path, required: true, schema: {type: integer, minimum: 1}}
      responses:
        "200": {description: "hashes of RFC 6962, each in base64 on a line of its own", content: {text/plain: {schema: {type: string}}}}
        "400": {$ref: "#/components/responses/Error"}
        "404": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/chain/tile/{level}/{n}:
    get:
      summary: A tile of the log of block headers, a full one of the first thousand
      description: c2sp.org/tlog-tiles; the level is a number, or "entries" for the headers themselves.
      parameters:
        - {name: level, in: path, required: true, schema: {type: string}}
        - {name: n, in: path, required: true, schema: {type: string}}
      responses:
        "200": {description: the tile, content: {application/octet-stream: {schema: {type: string, format: binary}}}}
        "400": {$ref: "#/components/responses/Error"}
        "404": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/chain/tile/{level}/{n}/{o}:
    get:
      summary: A tile of the log of block headers, a partial one of the first thousand or a full one
      description: c2sp.org/tlog-tiles; the level is a number, or "entries" for the headers themselves.
      parameters:
        - {name: level, in: path, required: true, schema: {type: string}}
        - {name: n, in: path, required: true, schema: {type: string}}
        - {name: o, in: path, required: true, schema: {type: string}}
      responses:
        "200": {description: the tile, content: {application/octet-stream: {schema: {type: string, format: binary}}}}
        "400": {$ref: "#/components/responses/Error"}
        "404": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/chain/tile/{level}/{n}/{o}/{p}:
    get:
      summary: A tile of the log of block headers, a partial one
      description: c2sp.org/tlog-tiles; the level is a number, or "entries" for the headers themselves.
      parameters:
        - {name: level, in: path, required: true, schema: {type: string}}
        - {name: n, in: path, required: true, schema: {type: string}}
        - {name: o, in: path, required: true, schema: {type: string}}
        - {name: p, in: path, required: true, schema: {type: string}}
      responses:
        "200": {description: the tile, content: {application/octet-stream: {schema: {type: string, format: binary}}}}
        "400": {$ref: "#/components/responses/Error"}
        "404": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/chain/{height}:
    get:
      summary: One block
      parameters:
        - {name: height, in: path, required: true, schema: {type: integer, minimum: 1}}
      responses:
        "200": {description: the block, content: {application/json: {schema: {$ref: "#/components/schemas/Block"}}}}
        "400": {$ref: "#/components/responses/Error"}
        "404": {$ref: "#/components/responses/Error"}
        "410": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/chain/{height}/light:
    get:
      summary: A block as a light client needs it
      description: Header, certificate, the validators that decided it and those of the next block; no payloads.
      parameters:
        - {name: height, in: path, required: true, schema: {type: integer, minimum: 1}}
      responses:
        "200":
          description: the block
          content:
            application/json:
              schema:
                type: object
                required: [height, bytes, block]
                properties:
                  height: {type: integer}
                  bytes: {type: integer}
                  block: {type: string, description: its canonical bytes in hexadecimal}
        "400": {$ref: "#/components/responses/Error"}
        "404": {$ref: "#/components/responses/Error"}
        "410": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/chain/{height}/blocks:
    get:
      summary: Whole blocks from a height on
      description: Canonical bytes with certificates, for who keeps or mends a chain; as many as fit in about a mebibyte.
      parameters:
        - {name: height, in: path, required: true, schema: {type: integer, minimum: 1}}
      responses:
        "200":
          description: the blocks; none beyond the last, and none below the oldest
          content:
            application/json:
              schema:
                type: object
                required: [chainHeight, oldest, blocks]
                properties:
                  chainHeight: {type: integer, minimum: 0}
                  oldest: {type: integer, minimum: 1, description: the lowest height that the node keeps whole}
                  blocks: {type: array, items: {type: string, description: canonical bytes in hexadecimal}}
        "400": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/chain/{height}/proof/{position}:
    get:
      summary: The proof that a payload stands in the chain
      description: >
        Whoever holds the genesis can check it without a network, with `./darm chain proof --verify`. It leads from the payload's
        hash over its section's root to the header, to the signatures that decided it, and over every change of the validators
        to those of the genesis.
      parameters:
        - {name: height, in: path, required: true, schema: {type: integer, minimum: 1}}
        - {name: position, in: path, required: true, schema: {type: integer, minimum: 0}, description: of the payload in the block}
      responses:
        "200":
          description: the proof
          content:
            application/json:
              schema:
                type: object
                required: [height, position, payload, bytes, handovers, proof]
                properties:
                  height: {type: integer}
                  position: {type: integer}
                  payload: {type: string, description: the payload's hash}
                  bytes: {type: integer, description: of the proof}
                  handovers: {type: integer, description: changes of the validators before the block}
                  proof: {type: string, description: its canonical bytes in hexadecimal}
        "400": {$ref: "#/components/responses/Error"}
        "404": {$ref: "#/components/responses/Error"}
        "410": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/branches:
    get:
      summary: The branches that the node keeps, and how many of its batches are not anchored in the chain yet
      responses:
        "200": {description: the branches, content: {application/json: {schema: {$ref: "#/components/schemas/Branches"}}}}
        "503": {$ref: "#/components/responses/Error"}
  /darm/branches/records:
    get:
      summary: Records of a branch in the order of the node's copy, ancestors first, or one record
      parameters:
        - {name: branch, in: query, required: true, schema: {type: string}}
        - {name: from, in: query, schema: {type: integer, minimum: 0, default: 0}, description: the number of the first}
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 256, default: 50}}
        - {name: id, in: query, schema: {type: string}, description: only the record with this id}
      responses:
        "200":
          description: the records, or with an id that record alone
          content:
            application/json:
              schema:
                type: object
                properties: {records: {type: array, items: {$ref: "#/components/schemas/BranchRecord"}}}
        "400": {$ref: "#/components/responses/Error"}
        "404": {$ref: "#/components/responses/Error"}
        "409": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
    post:
      summary: Append values to a branch, which is made when it is not there; answered when they are durable on the node
      security: [{token: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [branch, values]
              properties:
                branch: {type: string, description: "1 to 64 of a-z 0-9, and of . _ / - inside"}
                kind: {type: string, default: text, description: "text, relation, other, register, set, counter or vector, also with /0 to /15 behind it"}
                values: {type: array, items: {}, description: "1 to 4096: strings; of a set lists of strings; of a counter its total so far; of a vector lists of numbers"}
      responses:
        "200":
          description: the ids of the records, in the order of the values
          content:
            application/json:
              schema:
                type: object
                required: [branch, ids]
                properties: {branch: {type: string}, ids: {type: array, items: {type: string}}}
        "400": {$ref: "#/components/responses/Error"}
        "401": {$ref: "#/components/responses/Error"}
        "409": {$ref: "#/components/responses/Error"}
        "413": {$ref: "#/components/responses/Error"}
        "415": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/branches/merge:
    get:
      summary: What the concurrent heads of a branch come to
      description: It follows from the records alone, so every node that has them makes the same; nothing is lost by it.
      parameters:
        - {name: branch, in: query, required: true, schema: {type: string}}
      responses:
        "200": {description: the merge record, content: {application/json: {schema: {$ref: "#/components/schemas/Merge"}}}}
        "400": {$ref: "#/components/responses/Error"}
        "404": {$ref: "#/components/responses/Error"}
        "409": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/branches/proof:
    get:
      summary: The proof that a record is anchored in the chain
      description: >
        It leads from the record over its batch and the anchor to the block and its signatures. Whoever holds the genesis can
        check it without a network, with `./darm chain proof --verify`. The node that signed the record makes it.
      parameters:
        - {name: branch, in: query, required: true, schema: {type: string}}
        - {name: id, in: query, required: true, schema: {type: string}}
      responses:
        "200":
          description: the proof
          content:
            application/json:
              schema:
                type: object
                required: [branch, id, height, bytes, proof]
                properties:
                  branch: {type: string}
                  id: {type: string}
                  height: {type: integer, description: of the block with the anchor}
                  bytes: {type: integer, description: of the proof}
                  proof: {type: string, description: its canonical bytes in hexadecimal}
        "400": {$ref: "#/components/responses/Error"}
        "404": {$ref: "#/components/responses/Error"}
        "409": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/teams:
    get:
      summary: The names of the teams
      responses:
        "200":
          description: all that this node has heard of
          content: {application/json: {schema: {type: object, properties: {teams: {type: array, items: {type: string}}}}}}
        "503": {$ref: "#/components/responses/Error"}
    post:
      summary: Store a team as a new version, unless it is what was written last
      security: [{token: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/Team"}
      responses:
        "200":
          description: the version that counts now
          content: {application/json: {schema: {$ref: "#/components/schemas/TeamVersion"}}}
        "400": {$ref: "#/components/responses/Error"}
        "401": {$ref: "#/components/responses/Error"}
        "409": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/teams/validate:
    post:
      summary: Check a team, and whether this node can run it, without storing it
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/Team"}
      responses:
        "200":
          description: the team with all that it left out
          content: {application/json: {schema: {$ref: "#/components/schemas/Team"}}}
        "400": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/teams/run:
    post:
      summary: Have a team work on a task
      security: [{token: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [team, task]
              properties:
                team: {type: string}
                task: {type: string}
                difficulty: {type: number, minimum: 0, maximum: 1, default: 0.5}
                wait: {type: integer, minimum: 0, maximum: 30, default: 0, description: seconds to wait for its end}
                budget: {$ref: "#/components/schemas/Budget"}
                alone: {type: integer, minimum: 1, description: "makes it the control of a run that took so many tokens: one agent does the task so often as they pay for and the budget allows. It takes the right to manage"}
                for-project: {type: string, description: "it recalls nothing that agents told for another project, and remembers for this one"}
                for-user: {type: string, description: it recalls nothing that agents told for another user}
      responses:
        "200":
          description: the job
          content: {application/json: {schema: {$ref: "#/components/schemas/TeamJob"}}}
        "400": {$ref: "#/components/responses/Error"}
        "401": {$ref: "#/components/responses/Error"}
        "404": {$ref: "#/components/responses/Error"}
        "409": {$ref: "#/components/responses/Error"}
        "429": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/teams/jobs/{id}:
    get:
      summary: A run or training of this node
      security: [{token: []}]
      parameters:
        - {name: id, in: path, required: true, schema: {type: string}}
        - {name: from, in: query, schema: {type: integer, minimum: 0}, description: lines of progress that the caller has}
        - {name: wait, in: query, schema: {type: integer, minimum: 0, maximum: 30}, description: seconds to wait for its end}
      responses:
        "200":
          description: the job
          content: {application/json: {schema: {$ref: "#/components/schemas/TeamJob"}}}
        "400": {$ref: "#/components/responses/Error"}
        "401": {$ref: "#/components/responses/Error"}
        "404": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/teams/cancel:
    post:
      summary: Have a run or training of this node end with what it has
      security: [{token: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [job], properties: {job: {type: string, description: its id}}}
      responses:
        "200":
          description: the job, when it has ended or after five seconds
          content: {application/json: {schema: {$ref: "#/components/schemas/TeamJob"}}}
        "400": {$ref: "#/components/responses/Error"}
        "401": {$ref: "#/components/responses/Error"}
        "404": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/teams/train:
    post:
      summary: Train a team, and compare it with one agent
      security: [{token: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [team, tasks]
              properties:
                team: {type: string}
                tasks: {type: array, maxItems: 15000, items: {type: object, required: [task], properties: {task: {type: string}, answer: {type: string}, exact: {type: boolean}}}}
                hours: {type: array, items: {type: integer, minimum: 1, maximum: 1000}, description: "makes it a study, which stores nothing and measures after so many rounds"}
                runs: {type: integer, minimum: 1, maximum: 30, default: 3, description: of a study}
                rounds: {type: integer, minimum: 0, maximum: 200, default: 5, description: 0 only compares}
                budget: {$ref: "#/components/schemas/Budget"}
      responses:
        "200":
          description: the job
          content: {application/json: {schema: {$ref: "#/components/schemas/TeamJob"}}}
        "400": {$ref: "#/components/responses/Error"}
        "401": {$ref: "#/components/responses/Error"}
        "404": {$ref: "#/components/responses/Error"}
        "409": {$ref: "#/components/responses/Error"}
        "429": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/teams/teach:
    post:
      summary: Have every model do the same tasks, from which the routers of all nodes learn whom to ask
      security: [{token: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [tasks]
              properties:
                tasks: {type: array, maxItems: 15000, items: {type: object, required: [task, answer], properties: {task: {type: string}, answer: {type: string}, exact: {type: boolean}}}}
                budget: {$ref: "#/components/schemas/Budget"}
      responses:
        "200":
          description: "the job; its result has cost, halted, and models, each with model, tasks, right, cost and trouble; after enough tasks also curve, with tasks, accepted, chosen and points, each with gain, cost and loss, and misrouted, with the shares tooLow and tooHigh"
          content: {application/json: {schema: {$ref: "#/components/schemas/TeamJob"}}}
        "400": {$ref: "#/components/responses/Error"}
        "401": {$ref: "#/components/responses/Error"}
        "409": {$ref: "#/components/responses/Error"}
        "429": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/teams/pull:
    post:
      summary: Have this node fetch the file or folder of a model from the others, and check it against its hash
      security: [{token: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [hash], properties: {hash: {type: string, description: "its SHA-256, as `models share` printed it"}}}
      responses:
        "200":
          description: the job; its result has the path on that node's machine
          content: {application/json: {schema: {$ref: "#/components/schemas/TeamJob"}}}
        "400": {$ref: "#/components/responses/Error"}
        "401": {$ref: "#/components/responses/Error"}
        "429": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/teams/rollback:
    post:
      summary: Make an earlier version of a team the newest again
      security: [{token: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [team]
              properties:
                team: {type: string}
                version: {type: integer, minimum: 1, description: "when absent the one before the newest, or before that which the newest brought back"}
      responses:
        "200":
          description: the new version
          content: {application/json: {schema: {$ref: "#/components/schemas/TeamVersion"}}}
        "400": {$ref: "#/components/responses/Error"}
        "401": {$ref: "#/components/responses/Error"}
        "404": {$ref: "#/components/responses/Error"}
        "409": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/teams/{name}:
    get:
      summary: The versions of a team
      parameters:
        - {name: name, in: path, required: true, schema: {type: string}}
      responses:
        "200":
          description: the oldest first
          content: {application/json: {schema: {type: object, properties: {versions: {type: array, items: {$ref: "#/components/schemas/TeamVersion"}}}}}}
        "404": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/models:
    get:
      summary: The language models of the fleet
      responses:
        "200":
          description: "the smallest first; routed has the requests since this node's start, how many were escalated, their cost, and that of the dearest model alone"
          content: {application/json: {schema: {type: object, properties: {models: {type: array, items: {$ref: "#/components/schemas/Model"}}, routed: {type: object}}}}}
        "503": {$ref: "#/components/responses/Error"}
    post:
      summary: Give all nodes a model
      security: [{token: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [name, url, billions]
              properties:
                name: {type: string}
                url: {type: string}
                billions: {type: number}
                model: {type: string, description: its name at its server}
                price: {type: number, description: of a million tokens}
                watts: {type: number}
                node: {type: string, description: whose battery feeds its server}
                sure: {type: number, minimum: 0, maximum: 1, default: 0, description: a reply whose tokens have a lower mean probability goes on to a larger model}
                context: {type: integer, default: 8192}
      responses:
        "200":
          description: all models
          content: {application/json: {schema: {type: object, properties: {models: {type: array, items: {$ref: "#/components/schemas/Model"}}}}}}
        "400": {$ref: "#/components/responses/Error"}
        "401": {$ref: "#/components/responses/Error"}
        "409": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/models/remove:
    post:
      summary: Take a model that was added away
      security: [{token: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [name]
              properties:
                name: {type: string}
      responses:
        "200":
          description: those that are left
          content: {application/json: {schema: {type: object, properties: {models: {type: array, items: {$ref: "#/components/schemas/Model"}}}}}}
        "400": {$ref: "#/components/responses/Error"}
        "401": {$ref: "#/components/responses/Error"}
        "404": {$ref: "#/components/responses/Error"}
        "409": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/models/files/{hash}:
    get:
      summary: The file of a model that this node has, by its SHA-256
      security: [{token: []}]
      parameters:
        - {name: hash, in: path, required: true, schema: {type: string}}
        - {name: from, in: query, schema: {type: integer, minimum: 0}, description: bytes that the caller has}
      responses:
        "200":
          description: its bytes, which the caller checks
          content: {application/octet-stream: {schema: {type: string, format: binary}}}
        "401": {$ref: "#/components/responses/Error"}
        "404": {$ref: "#/components/responses/Error"}
  /darm/models/probe:
    post:
      summary: Have models write a few words
      security: [{token: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                name: {type: string, description: all when absent}
      responses:
        "200":
          description: all models, with their speed or trouble
          content: {application/json: {schema: {type: object, properties: {models: {type: array, items: {$ref: "#/components/schemas/Model"}}}}}}
        "400": {$ref: "#/components/responses/Error"}
        "401": {$ref: "#/components/responses/Error"}
        "404": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/models/route:
    post:
      summary: The models that a question would go to; of a budget only the time changes their order
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [question]
              properties:
                question: {type: string}
                team: {type: boolean, default: false, description: as the task of an agent in a team}
                difficulty: {type: number, minimum: 0, maximum: 1, default: 0.5}
                budget: {$ref: "#/components/schemas/Budget"}
      responses:
        "200":
          description: "models in their order, each with name, grade, likely, cost, seconds, measured, asked and why; tiers, with how likely each grade is the smallest that will do; the expectedCost by these, and its speedUp beside the largest"
          content: {application/json: {schema: {type: object, properties: {models: {type: array, items: {type: object}}}}}}
        "400": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/learning:
    get:
      summary: The adapters in use, who trained them on what, and the latest decisions
      responses:
        "200":
          description: "node, height, bases, deployed (each as /darm/adapters/{name} has it), decisions, and reward with the ways and writers of answers"
          content: {application/json: {schema: {type: object}}}
        "422": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/adapters:
    get:
      summary: The adapters that the chain has
      responses:
        "200":
          description: "adapters, the oldest first, each with hash, base, rank, alpha, parameters, here, deleted, decision, tier and task where they were said, and training where it was trained here"
          content: {application/json: {schema: {type: object}}}
        "503": {$ref: "#/components/responses/Error"}
  /darm/adapters/{name}:
    get:
      summary: An adapter with its examples
      parameters:
        - {name: name, in: path, required: true, schema: {type: string}, description: four or more digits of its hash}
      responses:
        "200":
          description: "adapter; examples, each as height:commitment; sources, with the examples of each document; and how many are outdated and forgotten"
          content: {application/json: {schema: {type: object}}}
        "422": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/adapters/files:
    post:
      summary: Bring a head the next piece of the GGUF file of an adapter or base
      security: [{token: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [file, size, offset, piece]
              properties:
                file: {type: string, description: SHA-256 of the whole}
                size: {type: integer, minimum: 1}
                offset: {type: integer, minimum: 0}
                piece: {type: string, description: Base64}
      responses:
        "200":
          description: "whole, true after the last piece"
          content: {application/json: {schema: {type: object}}}
        "400": {$ref: "#/components/responses/Error"}
        "401": {$ref: "#/components/responses/Error"}
        "422": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/adapters/files/{hash}:
    get:
      summary: A piece of the GGUF file of an adapter or base
      security: [{token: []}]
      parameters:
        - {name: hash, in: path, required: true, schema: {type: string}}
        - {name: offset, in: query, schema: {type: integer, minimum: 0}}
      responses:
        "200":
          description: "size of the whole, and piece in Base64"
          content: {application/json: {schema: {type: object}}}
        "400": {$ref: "#/components/responses/Error"}
        "401": {$ref: "#/components/responses/Error"}
        "422": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/adapters/try:
    post:
      summary: Run the deployed model on a text
      security: [{token: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [text]
              properties:
                text: {type: string}
                base: {type: string, description: its name or the beginning of its hash; the built-in one by default}
      responses:
        "200":
          description: "adapter, and loss and continued with it; lossAlone and continuedAlone without it"
          content: {application/json: {schema: {type: object}}}
        "400": {$ref: "#/components/responses/Error"}
        "401": {$ref: "#/components/responses/Error"}
        "422": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/adapters/verify:
    post:
      summary: Hash the files that the chain names, and fetch those that fail
      security: [{token: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
      responses:
        "200":
          description: "node, and files, each with hash, kind and state (verified, mended, deleted or missing)"
          content: {application/json: {schema: {type: object}}}
        "400": {$ref: "#/components/responses/Error"}
        "401": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/adapters/train:
    post:
      summary: Have the heads train an adapter on long-term memory
      security: [{token: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                sources: {type: array, items: {type: string}, description: documents or folders; all by default}
                feedback: {type: boolean, description: the claims behind good answers instead}
                base: {type: string, description: its name or the beginning of its hash; the built-in one by default}
                rounds: {type: integer, minimum: 1, maximum: 100, default: 3}
                steps: {type: integer, minimum: 1, maximum: 10000}
                rank: {type: integer, minimum: 1, maximum: 64}
                nf4: {type: boolean}
                task: {type: string, maxLength: 100, description: what it is for; it stays in the chain}
      responses:
        "200":
          description: "the job"
          content: {application/json: {schema: {$ref: "#/components/schemas/AdapterJob"}}}
        "400": {$ref: "#/components/responses/Error"}
        "401": {$ref: "#/components/responses/Error"}
        "429": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/adapters/import:
    post:
      summary: Have the fleet keep an adapter that was brought to this head
      security: [{token: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [adapter]
              properties:
                adapter: {type: string, description: the SHA-256 of its file}
                tier: {type: string, enum: [tiny, small, medium, large], description: of its base}
                task: {type: string, maxLength: 100, description: what it is for; it stays in the chain}
      responses:
        "200":
          description: "the job"
          content: {application/json: {schema: {$ref: "#/components/schemas/AdapterJob"}}}
        "400": {$ref: "#/components/responses/Error"}
        "401": {$ref: "#/components/responses/Error"}
        "429": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/adapters/deploy:
    post:
      summary: Put an adapter in use, if it passes the gate
      security: [{token: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [adapter]
              properties:
                adapter: {type: string, description: the beginning of its hash}
      responses:
        "200":
          description: "the job"
          content: {application/json: {schema: {$ref: "#/components/schemas/AdapterJob"}}}
        "400": {$ref: "#/components/responses/Error"}
        "401": {$ref: "#/components/responses/Error"}
        "429": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/adapters/rollback:
    post:
      summary: Go back to an adapter that was deployed earlier
      security: [{token: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                base: {type: string, description: its name or the beginning of its hash; the built-in one by default}
                to: {type: string, description: an adapter or the word base; the one before the present by default}
      responses:
        "200":
          description: "the job"
          content: {application/json: {schema: {$ref: "#/components/schemas/AdapterJob"}}}
        "400": {$ref: "#/components/responses/Error"}
        "401": {$ref: "#/components/responses/Error"}
        "429": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/adapters/jobs/{id}:
    get:
      summary: A change of adapters that this node leads
      security: [{token: []}]
      parameters:
        - {name: id, in: path, required: true, schema: {type: string}}
        - {name: from, in: query, schema: {type: integer, minimum: 0}, description: lines of progress that the caller has}
        - {name: wait, in: query, schema: {type: integer, minimum: 0, maximum: 30}, description: seconds to wait for its end}
      responses:
        "200":
          description: "the job"
          content: {application/json: {schema: {$ref: "#/components/schemas/AdapterJob"}}}
        "400": {$ref: "#/components/responses/Error"}
        "401": {$ref: "#/components/responses/Error"}
        "404": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/adapters/cancel:
    post:
      summary: Have such a job end with what is agreed on so far
      security: [{token: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [job]
              properties:
                job: {type: string, description: its id}
      responses:
        "200":
          description: "the job, when it has ended or after five seconds"
          content: {application/json: {schema: {$ref: "#/components/schemas/AdapterJob"}}}
        "400": {$ref: "#/components/responses/Error"}
        "401": {$ref: "#/components/responses/Error"}
        "404": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/fleet:
    get:
      summary: The nodes of the fleet in the last day
      description: One entry a minute and node, as far as this node has heard of the others since its start.
      parameters:
        - {name: last, in: query, description: only so many of each node's latest entries, schema: {type: integer, minimum: 1}}
      responses:
        "200":
          description: the nodes by name
          content:
            application/json:
              schema:
                type: object
                required: [nodes]
                properties:
                  nodes:
                    type: array
                    items:
                      type: object
                      required: [name, version, freeDiskBytes, height, times, processor, memoryBytes, claims, uplinkMillis]
                      properties:
                        name: {type: string}
                        version: {type: string}
                        freeDiskBytes: {type: integer}
                        height: {type: integer}
                        times: {type: array, items: {type: integer}, description: "seconds since 1970, the oldest first; the lists below have one entry for each"}
                        processor: {type: array, items: {type: number}, description: "share of all processors of its machine that the node used, 0 to 1"}
                        memoryBytes: {type: array, items: {type: integer}, description: that its process held}
                        claims: {type: array, items: {type: integer}, description: in its long-term memory}
                        uplinkMillis: {type: array, items: {type: number}, description: "time until another node's answer was there, the median over the nodes; 0 when none answered"}
                        power:
                          type: object
                          description: "its electricity at the last of these times; what nothing measures is absent"
                          properties:
                            supply: {type: string, enum: [GRID, BATTERY], description: what feeds the machine}
                            watts: {type: number, description: that the machine draws}
                            wattsFrom: {type: string, description: where that figure comes from}
                            charge: {type: number, description: "of the battery, 0 to 1"}
                            sunWatts: {type: number, description: that the panels give}
                            secondsLeft: {type: number, description: "until the battery is empty; where leastCharge is there, absent when it lasts a day and longer"}
                            celsius: {type: number, description: of the processor}
                            leastCharge: {type: number, description: "that the battery is expected to have within a day, 0 to 1"}
                            secondsToSun: {type: number, description: "until the panels are expected to feed the whole load; 0 while they do"}
                            warnings: {type: array, items: {type: string}, description: "of its sensors and its supply, for people"}
                        watts: {type: array, items: {type: number, nullable: true}, description: "that the machine drew; null when nothing measured it, absent when nothing ever did"}
                        charge: {type: array, items: {type: number, nullable: true}, description: "of the battery, 0 to 1; likewise"}
                        sunWatts: {type: array, items: {type: number, nullable: true}, description: "that the panels gave; likewise"}
                        celsius: {type: array, items: {type: number, nullable: true}, description: "of the processor; likewise"}
                  energy:
                    type: object
                    description: "that the fleet uses, by the last day or the time since the node began to hear of the others; absent when no node knows its watts"
                    required: [joulesADay, without]
                    properties:
                      joulesADay: {type: integer}
                      joulesAnAnswer: {type: integer, description: "all that was used, for each answer that was given; absent when none was"}
                      joulesAClaim: {type: integer, description: "all that was used, for each claim that long-term memory took up; absent when it took up none"}
                      without: {type: array, items: {type: string}, description: "nodes whose watts nothing measures, or that were away for a while, which are missing here"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/swarm:
    get:
      summary: The state of the swarm of dividing agents
      responses:
        "200":
          description: as this node sees it
          content: {application/json: {schema: {$ref: "#/components/schemas/Swarm"}}}
        "503": {$ref: "#/components/responses/Error"}
  /darm/swarm/start:
    post:
      summary: Train a founder on texts and start a swarm; with an empty object, let a stopped one go on
      security: [{token: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                sources: {type: array, items: {type: object, required: [name, text], properties: {name: {type: string}, text: {type: string}, format: {type: string, enum: [markdown, text, jsonl]}}}}
                settings: {type: object, description: keys of darm.swarm.start}
      responses:
        "200":
          description: the training has begun, on so many "sentences" and without what is "leftOut"; /darm/swarm of this node tells how far it is
          content: {application/json: {schema: {type: object}}}
        "400": {$ref: "#/components/responses/Error"}
        "401": {$ref: "#/components/responses/Error"}
        "403": {$ref: "#/components/responses/Error"}
        "409": {$ref: "#/components/responses/Error"}
        "413": {$ref: "#/components/responses/Error"}
        "415": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/swarm/stop:
    post:
      summary: Stop the swarm
      security: [{token: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                wipe: {type: boolean, description: also delete its agents and memories}
      responses:
        "200":
          description: done
          content: {application/json: {schema: {type: object}}}
        "400": {$ref: "#/components/responses/Error"}
        "401": {$ref: "#/components/responses/Error"}
        "403": {$ref: "#/components/responses/Error"}
        "409": {$ref: "#/components/responses/Error"}
        "413": {$ref: "#/components/responses/Error"}
        "415": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/swarm/ask:
    post:
      summary: Ask the swarm
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                question: {type: string}
      responses:
        "200":
          description: its answer
          content: {application/json: {schema: {$ref: "#/components/schemas/SwarmAnswer"}}}
        "400": {$ref: "#/components/responses/Error"}
        "409": {$ref: "#/components/responses/Error"}
        "413": {$ref: "#/components/responses/Error"}
        "415": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/swarm/feedback:
    post:
      summary: Say once whether an answer of the swarm was good, at any node
      security: [{token: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                answer: {type: string}
                vote: {type: string, enum: [up, down]}
                undo: {type: string, description: "instead of both: a question, of whose answers the thumbs down are taken back"}
      responses:
        "200":
          description: the DHT holds it
          content: {application/json: {schema: {type: object}}}
        "400": {$ref: "#/components/responses/Error"}
        "401": {$ref: "#/components/responses/Error"}
        "403": {$ref: "#/components/responses/Error"}
        "404": {$ref: "#/components/responses/Error"}
        "409": {$ref: "#/components/responses/Error"}
        "413": {$ref: "#/components/responses/Error"}
        "415": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/swarm/forget:
    post:
      summary: Have the swarm forget a sentence, or all of a document or folder, with the votes on them
      security: [{token: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                sentence: {type: string}
                source: {type: string, description: "instead: a document or folder, as answers name their topic"}
      responses:
        "200":
          description: no answer of this node has them any more; the other nodes follow, and all empty their entries
          content: {application/json: {schema: {$ref: "#/components/schemas/SwarmLoss"}}}
        "400": {$ref: "#/components/responses/Error"}
        "401": {$ref: "#/components/responses/Error"}
        "403": {$ref: "#/components/responses/Error"}
        "409": {$ref: "#/components/responses/Error"}
        "413": {$ref: "#/components/responses/Error"}
        "415": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/swarm/lineage:
    get:
      summary: The tree of the living agents on the nodes in reach
      responses:
        "200":
          description: the tree
          content: {application/json: {schema: {$ref: "#/components/schemas/SwarmTree"}}}
        "409": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/swarm/keep:
    post:
      summary: Mark a lineage whose last agents never end
      security: [{token: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                lineage: {type: string}
                keep: {type: boolean, default: true}
      responses:
        "200":
          description: done
          content: {application/json: {schema: {type: object}}}
        "400": {$ref: "#/components/responses/Error"}
        "401": {$ref: "#/components/responses/Error"}
        "403": {$ref: "#/components/responses/Error"}
        "409": {$ref: "#/components/responses/Error"}
        "413": {$ref: "#/components/responses/Error"}
        "415": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/swarm/export:
    get:
      summary: A page of the export of the nodes in reach; stop the swarm first for an export of one moment
      security: [{token: []}]
      parameters:
        - {name: cursor, in: query, schema: {type: string}, description: the "next" of the page before}
      responses:
        "200":
          description: the first page has the charter as its piece
          content: {application/json: {schema: {$ref: "#/components/schemas/SwarmPage"}}}
        "400": {$ref: "#/components/responses/Error"}
        "401": {$ref: "#/components/responses/Error"}
        "403": {$ref: "#/components/responses/Error"}
        "409": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/swarm/import:
    post:
      summary: Make an empty swarm of a charter, add one piece to it, or say that it is complete
      security: [{token: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                charter: {type: string}
                ancestor: {type: string, description: the lineage whose children the agents are; without it settings.agents must be the number of exported agents}
                settings: {type: object, description: keys of darm.swarm.start}
                piece: {type: string}
                complete: {type: boolean}
                first: {type: integer, description: the agents in the pieces before}
      responses:
        "200":
          description: done
          content: {application/json: {schema: {type: object}}}
        "400": {$ref: "#/components/responses/Error"}
        "401": {$ref: "#/components/responses/Error"}
        "403": {$ref: "#/components/responses/Error"}
        "409": {$ref: "#/components/responses/Error"}
        "413": {$ref: "#/components/responses/Error"}
        "415": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
  /darm/leave:
    post:
      summary: Send the node to sleep, or away for maintenance
      description: >
        The node leaves its cluster in order once enough others have said that they stay; one goes a minute. Ask again until it answers no
        longer. With seconds it sleeps for so long. Without, it takes no new work, finishes what it has begun, and stays away until somebody
        starts it.
      security: [{token: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                seconds: {type: integer, minimum: 60, maximum: 604800}
      responses:
        "200":
          description: it goes, now or soon
          content:
            application/json:
              schema:
                type: object
                required: [node, leaves, words]
                properties:
                  node: {type: string}
                  leaves: {type: boolean, description: whether it is on its way}
                  words: {type: string, description: what it waits for}
        "400": {$ref: "#/components/responses/Error"}
        "401": {$ref: "#/components/responses/Error"}
        "403": {$ref: "#/components/responses/Error"}
        "409": {$ref: "#/components/responses/Error"}
        "413": {$ref: "#/components/responses/Error"}
        "415": {$ref: "#/components/responses/Error"}
        "503": {$ref: "#/components/responses/Error"}
        "504": {$ref: "#/components/responses/Error"}
  /darm/status:
    get:
      summary: How the node does
      parameters:
        - {name: fed, in: query, description: "`learning` counts only documents whose URIs begin with one of these, and no words of agents", schema: {type: array, maxItems: 64, items: {type: string}}}
      responses:
        "400": {$ref: "#/components/responses/Error"}
        "200": {description: members, validators, counts, and why the chain is not moving when it is not, content: {application/json: {schema: {$ref: "#/components/schemas/Status"}}}}
        "503": {$ref: "#/components/responses/Error"}
  /metrics:
    get:
      summary: What the node counts and measures, for Prometheus
      description: >
        The meters that docs/metrics.md lists, and those of the JVM. A part of the node that does not answer within
        darm.gateway.scrape-timeout has darm_part_up 0, and its meters are left out.
      responses:
        "200": {description: the text format of Prometheus, content: {text/plain: {schema: {type: string}}}}
        "503": {$ref: "#/components/responses/Error"}
  /darm/events:
    get:
      summary: What happens, as it happens
      description: >
        Server-sent events of type block, learned and member; data is a JSON object. Ids count up by one; a gap means that
        the reader was too slow and missed some. A heartbeat comes after ten silent seconds.
      responses:
        "200": {description: a stream without end, content: {text/event-stream: {schema: {type: string}}}}
        "503": {$ref: "#/components/responses/Error"}
  /darm/openapi.yaml:
    get:
      summary: This file
      responses:
        "200": {description: OpenAPI 3, content: {application/yaml: {schema: {type: string}}}}
components:
  securitySchemes:
    token: {type: http, scheme: bearer}
  responses:
    Error:
      description: what was wrong and what was expected
      content: {application/json: {schema: {$ref: "#/components/schemas/Error"}}}
  schemas:
    Budget:
      type: object
      properties: {tokens: {type: integer}, calls: {type: integer}, joules: {type: number}, time: {type: string, example: 5m}}
    Team:
      type: object
      description: with the keys of a team's file, which docs/teams.md lists
      required: [name, layers]
      properties:
        name: {type: string}
        budget: {$ref: "#/components/schemas/Budget"}
        layers: {type: array, items: {type: object}}
        cache: {type: boolean, default: false}
    TeamVersion:
      type: object
      required: [number, origin, why, author, time, record, team]
      properties:
        number: {type: integer}
        origin: {type: string, enum: [file, critic, spawned, dissolved, rollback, budget]}
        why: {type: string}
        quality: {type: number, description: on the held-out tasks of its training}
        author: {type: string, description: the node that signed it}
        time: {type: string}
        record: {type: string, description: its id in the branch teams/NAME}
        team: {$ref: "#/components/schemas/Team"}
        control: {type: object, description: "its comparison with one agent, as the result of that job has it"}
    AdapterJob:
      type: object
      required: [id, progress, done, node]
      properties:
        id: {type: string}
        progress: {type: array, items: {type: string}}
        done: {type: boolean}
        failure: {type: string}
        node: {type: string}
        result:
          type: array
          items: {type: object}
          description: the decisions, each with block, action, adapter, base, proposer, endorsers and losses in nats a byte
    TeamJob:
      type: object
      required: [id, progress, done, node]
      properties:
        id: {type: string}
        team: {type: string}
        version: {type: integer}
        progress: {type: array, items: {type: string}}
        done: {type: boolean}
        failure: {type: string}
        node: {type: string}
        soFar: {type: object, description: "Of a run that is not done: its result if its node is lost before the next look, with the stop NODE_LOST."}
        result:
          type: object
          description: >-
            Of a run: id (for explain and feedback), answer, doubtful, verdict (with stance, belief and doubt), withheld (the answer, where the skepticism gate has not let it through), sources, stop (DONE, CACHED, TOKENS, CALLS, JOULES, TIME, NO_MODEL, TOO_LONG, NO_ROOM or CANCELLED), why, cost, seconds, layers, messages, taskLength, capacity, and lost: the agents that no server answered.
            Of a training: version, judge, qualities, warnings, halted, cost and control.
            Of a comparison, as in control: tasks, team, control, margin, teamTokens, controlTokens, verdict and halted.
    Model:
      type: object
      required: [name, url, model, billions, grade, price, watts, calls, outcomes]
      properties:
        name: {type: string}
        url: {type: string}
        model: {type: string}
        billions: {type: number}
        grade: {type: string, enum: [tiny, small, medium, large]}
        price: {type: number}
        watts: {type: number}
        context: {type: integer}
        sure: {type: number}
        tokensASecond: {type: number, description: as this node has measured it since its start}
        calls: {type: integer}
        answers: {type: integer, description: the requests that it had the last word on}
        outcomes: {type: integer, description: that this node's router has learned from}
        trouble: {type: string, description: of its last call}
        warning: {type: string, description: that the device of the node at its address has too little memory for it}
    Swarm:
      type: object
      properties:
        phase: {type: string, enum: [none, training, filling, running, stopped]}
        percent: {type: integer, description: of the training or the filling}
        trouble: {type: string, description: why that does not go on}
        founder: {type: string, description: its hash}
        settings: {type: object}
        kept: {type: array, items: {type: string}}
        population:
          type: object
          description: >
            agents, births, deaths, devices, online, the mean generation and fitness, a histogram of twenty bins; since each node's start answers,
            judged, liked and refused; memories, counted on each node that holds them
        nodes: {type: array, items: {type: object, description: "name, inReach, agents"}}
        niches: {type: array, items: {type: object, description: "topic, agents, fitness, the leading lineage, its share here and elsewhere"}}
        top: {type: array, items: {type: object, description: "lineage, generation, device, fitness, judged, counter, children, niche"}}
        past: {type: array, items: {type: object, description: "at, agents, births, deaths, fitness"}}
        muller: {type: array, items: {type: object, description: "lineage, colour, and the points of a polygon in a box of 1000 by 300"}}
    SwarmLoss:
      type: object
      description: what a swarm has forgotten; beside a loss of memory it is absent where no swarm had any of it
      properties:
        sentences: {type: integer}
        away: {type: array, items: {type: string}, description: "nodes that were out of reach; a sentence that only they hold was not found"}
        trouble: {type: string, description: "instead of both: why the swarm could not be asked"}
    SwarmAnswer:
      type: object
      description: no quorum has validated it
      properties:
        id: {type: string}
        text: {type: string, description: empty when nothing comes near}
        topic: {type: string}
        heading: {type: string, description: above the sentence in its document; empty where there is none}
        similarity: {type: number, description: of its words to those of the question}
        agreement: {type: number, description: the share of the agents' weight that chose it}
        agents: {type: integer}
        nodes: {type: integer}
        latencyMs: {type: number}
        partial: {type: boolean, description: "whether too few devices of the DHT answered, so that a better sentence or a vote against this one may be missing"}
    SwarmTree:
      type: object
      properties:
        sample: {type: boolean, description: whether there are too many agents to show all}
        clades: {type: array, items: {type: object, description: "lineage, the index of its parent, living, and agent where it lives itself"}}
        newick: {type: string}
        muller: {type: array, items: {type: object}}
    SwarmPage:
      type: object
      properties:
        piece: {type: string}
        agents: {type: integer}
        memories: {type: integer}
        away: {type: array, items: {type: string}, description: nodes out of reach}
        next: {type: string, description: absent on the last page}
    Branches:
      type: object
      required: [branches, batches, pending]
      properties:
        branches:
          type: array
          items:
            type: object
            required: [name, records, sealed, inMemory, waiting, heads, equivocators]
            properties:
              name: {type: string}
              records: {type: integer}
              sealed: {type: integer, description: records in segments that no longer change}
              inMemory: {type: integer}
              waiting: {type: integer, description: records that wait for ancestors}
              heads: {type: array, items: {type: string}}
              equivocators: {type: integer, description: authors that contradicted themselves}
        batches: {type: integer, description: how many this node signed}
        pending: {type: integer, description: how many of them are not anchored in the chain yet}
    BranchRecord:
      type: object
      required: [id, branch, author, sequence, time, parents, kind, value]
      properties:
        id: {type: string}
        branch: {type: string}
        author: {type: string, description: "the name of its node, or its key"}
        sequence: {type: integer}
        time: {type: string, description: "a hybrid logical time: a moment, and a counter behind a plus sign"}
        previous: {type: string, description: the author's record before}
        parents: {type: array, items: {type: string}}
        kind: {type: string}
        value: {description: the payload as its kind demands}
    Merge:
      type: object
      required: [branch, id, time, heads, excluded, unreadable, contested, sections]
      properties:
        branch: {type: string}
        id: {type: string}
        time: {type: string}
        heads: {type: array, items: {type: string}}
        excluded: {type: array, items: {type: string}, description: "authors that contradicted themselves, whose heads count for nothing"}
        unreadable: {type: array, items: {type: string}}
        contested: {type: boolean, description: whether anything is left side by side}
        sections: {type: array, items: {type: object}}
    Replaced:
      type: object
      required: [text, source, toSign]
      properties:
        text: {type: string, description: the claims that no longer stand; empty when the agent did not say them any more}
        source: {type: string, description: the word that made them}
        toSign:
          type: array
          description: >-
            The other claims of a signed word, each as a body for /darm/remember. Where there are any, nothing is withdrawn yet: sign and tell
            them, then withdraw the source.
          items: {type: object}
    Error:
      type: object
      required: [error]
      properties:
        error:
          type: object
          required: [code, message, expected]
          properties:
            code: {type: string}
            message: {type: string}
            expected: {type: string}
    Source:
      type: object
      required: [uri, line]
      properties:
        uri: {type: string}
        line: {type: integer, minimum: 1, description: "in answers and finds that of the document as it is today; elsewhere that on which the claim was first read"}
        page: {type: integer, minimum: 1, description: "of a PDF, counted from its first; in answers and finds only"}
        heading: {type: string}
        passage: {type: string, description: the hash of the passage}
    Path:
      type: object
      required: [said, claims, past]
      properties:
        said: {type: string, description: "where it leads, or by which laws it counts"}
        claims: {type: array, items: {$ref: "#/components/schemas/Side"}}
        past:
          type: array
          description: those of its claims that memory holds, but would not answer with; the first 100 claims of a reply are looked at
          items:
            type: object
            required: [id]
            properties:
              id: {type: string}
              outdatedBy: {type: object, description: "the claim that has taken its place, as recall gives it"}
              status: {type: string, description: "by which its only document says that it does not hold, such as superseded"}
    Paths:
      type: object
      required: [paths, unknown]
      properties:
        paths: {type: array, items: {$ref: "#/components/schemas/Path"}}
        unknown: {type: array, items: {type: string}, description: the names that no claim joins to anything}
    Caution:
      type: string
      description: a warning that the text beside it gives orders to a model; absent where it gives none
    Side:
      type: object
      required: [id, text, support, sources]
      properties:
        learned: {type: string, description: "when the heads agreed on it; before that, when this node read it"}
        id: {type: string}
        text: {type: string}
        caution: {$ref: "#/components/schemas/Caution"}
        support: {type: string, description: "who stands behind it: agreed by 3 of 4, one agent's word: alice, contested, and so on"}
        sources: {type: array, items: {$ref: "#/components/schemas/Source"}}
    Remembered:
      type: object
      required: [source, claims, node]
      properties:
        source: {type: string, description: under which it can be withdrawn}
        signatureDue: {type: boolean, description: "the node is to sign it in the agent's name and has not done so yet; it goes on trying for most of a minute"}
        leftOut:
          type: array
          description: the sentences and lines that gave no claim, and are not remembered; ten at most
          items: {type: string}
        replaces:
          type: array
          description: what the agent said before on the same project and this corrects; it is withdrawn, unless a part of it is to be signed
          items: {$ref: "#/components/schemas/Replaced"}
        claims:
          type: array
          items:
            type: object
            required: [id, text, known, support, contradicts]
            properties:
              id: {type: string}
              text: {type: string}
              known: {type: boolean, description: whether long-term memory had it before; for a word without about also whether this node had read it}
              support: {type: string}
              contradicts: {type: array, items: {$ref: "#/components/schemas/Side"}}
        node: {type: string}
    History:
      type: object
      required: [id, text, support, sources, events]
      properties:
        id: {type: string}
        text: {type: string}
        caution: {$ref: "#/components/schemas/Caution"}
        support: {type: string}
        standing: {type: string, description: absent while long-term memory does not have it}
        sources: {type: array, items: {$ref: "#/components/schemas/Source"}}
        against: {type: array, items: {$ref: "#/components/schemas/Side"}, description: the claims that contest it now}
        signatures:
          type: array
          description: of the nodes that agents told it to, as far as they have reached this node; of eight words at most
          items:
            type: object
            required: [source, signer, record]
            properties:
              source: {type: string, description: "the word, whose address has the agent, its project and its session"}
              signer: {type: string, description: the node}
              record: {type: string, description: "its id in the branch agents, for /darm/branches/proof"}
        supersededBy: {type: string}
        events:
          type: array
          items:
            type: object
            required: [what, time, sources, votes]
            properties:
              what: {type: string, enum: [PROMOTE, WITHDRAW, CHALLENGE, EVIDENCE, RESOLVE, REJECT]}
              height: {type: integer, description: "absent for REJECT, which no block holds"}
              time: {type: string}
              text: {type: string, description: "the claim that the block speaks of, where it is another: one that challenges this"}
              against: {type: array, items: {type: string}, description: the claims that this one challenged}
              caution: {$ref: "#/components/schemas/Caution"}
              sources: {type: array, items: {$ref: "#/components/schemas/Source"}}
              votes:
                type: array
                items:
                  type: object
                  required: [head, choice, reason, score, passages]
                  properties:
                    head: {type: string}
                    choice: {type: string, enum: ["YES", "NO", ABSTAIN]}
                    reason: {type: string}
                    score: {type: number, minimum: 0, maximum: 1}
                    passages: {type: integer, description: that the head fetched itself and rests on}
                    evidence: {type: array, items: {type: string}, description: "their hashes, as sources name them"}
    Finds:
      type: object
      required: [found, node]
      properties:
        note: {type: string, description: "why a later search may find more: the sentence encoder is gone, the node reaches no quorum, or no find has a score of 0.5 and memory is still learning"}
        found:
          type: array
          items:
            type: object
            required: [id, text, sources, tier, standing, support, score]
            properties:
              id: {type: string}
              text: {type: string}
              caution: {$ref: "#/components/schemas/Caution"}
              sources: {type: array, items: {$ref: "#/components/schemas/Source"}}
              tier: {type: string, enum: [STM, LTM]}
              standing: {type: string, description: HELD, or CONTESTED when another claim contradicts it}
              support: {type: string, description: "who stands behind it: agreed by 3 of 4, one agent's word: alice, and so on"}
              contested:
                type: object
                description: the other side of a contested claim; without a text where the node does not know it
                required: [sources]
                properties:
                  id: {type: string}
                  support: {type: string, description: who stands behind it}
                  text: {type: string}
                  caution: {$ref: "#/components/schemas/Caution"}
                  sources: {type: array, items: {$ref: "#/components/schemas/Source"}}
              outdatedBy:
                type: object
                description: another of the first ten finds that has taken the place of this one, for it was said later or tells of a change
                required: [id, text, sources, support]
                properties:
                  id: {type: string}
                  support: {type: string, description: who stands behind it}
                  text: {type: string}
                  caution: {$ref: "#/components/schemas/Caution"}
                  sources: {type: array, items: {$ref: "#/components/schemas/Source"}}
              score: {type: number, minimum: 0, maximum: 1, description: how much it has to do with the text}
        node: {type: string}
    Answer:
      type: object
      required: [id, abstained, unsupported, nearest, sources, otherwise, path, confidence, inference, latencyMs, node]
      properties:
        id: {type: string, description: for /darm/feedback}
        text: {type: string}
        caution: {$ref: "#/components/schemas/Caution"}
        claims: {type: array, items: {type: string}, description: "the id of the claim that is the answer, or of those in long-term memory from which a model wrote it"}
        understood: {type: string, description: "the question with what it left to those before it, where that is another"}
        said: {type: string, description: "when its first source said it, where that tells: 2026-03, 2026-03-04 or 2026-03-04T09:15"}
        learned: {type: string, description: when the heads agreed on it; absent before that}
        unvalidated: {$ref: "#/components/schemas/SwarmAnswer"}
        abstained: {type: boolean}
        reason: {type: string, description: "why it abstained, or what is to be noted of an answer"}
        unsupported: {type: array, items: {type: string}, description: words of the question that nothing near it has}
        surroundings:
          type: object
          description: "where the answer, or else the first of the nearest, is one step of several, a command or a part of a list: the lines around it in its first source that was searched, without markup; else the short paragraph of an answer that lacks a word of the question, or the kind of thing that it asks for; never for a time of the past"
          required: [text]
          properties:
            text: {type: string}
            caution: {$ref: "#/components/schemas/Caution"}
        nearest:
          type: array
          description: "of an abstention up to three claims that come nearest, where the reason begins with Not sure one of them probably answers; of an answer what is true of the same beside it, the best first, or the further items where the open tasks or what is on a day were asked for"
          items:
            type: object
            required: [text, sources]
            properties:
              id: {type: string}
              support: {type: string, description: who stands behind it}
              text: {type: string}
              caution: {$ref: "#/components/schemas/Caution"}
              sources: {type: array, items: {$ref: "#/components/schemas/Source"}}
        sources: {type: array, items: {$ref: "#/components/schemas/Source"}}
        before:
          type: object
          description: what was said of the same earlier, when the answer is the newer of two
          required: [text, sources]
          properties:
            id: {type: string}
            support: {type: string, description: who stands behind it}
            text: {type: string}
            caution: {$ref: "#/components/schemas/Caution"}
            sources: {type: array, items: {$ref: "#/components/schemas/Source"}}
        contested:
          type: object
          description: >-
            The other side, when a claim that contradicts the answer was agreed on as well and evidence has not decided. Show both. Without a
            text where the node does not know it.
          required: [sources]
          properties:
            id: {type: string}
            support: {type: string, description: who stands behind it}
            text: {type: string}
            caution: {$ref: "#/components/schemas/Caution"}
            sources: {type: array, items: {$ref: "#/components/schemas/Source"}}
        path:
          type: array
          description: The claims by which the question led to the answer, in their order; empty where the answer stands by itself.
          items:
            type: object
            required: [text, sources]
            properties:
              id: {type: string}
              support: {type: string, description: who stands behind it}
              text: {type: string}
              caution: {$ref: "#/components/schemas/Caution"}
              sources: {type: array, items: {$ref: "#/components/schemas/Source"}}
        otherwise:
          type: array
          description: >-
            Other values that sources give to what the answer tells, such as "opens at 8" beside "opens at 6", where nothing tells which is right.
            Show them beside the answer. What may be true beside it is in nearest, and what a newer answer took the place of in before.
          items:
            type: object
            required: [text, sources, age]
            properties:
              id: {type: string}
              support: {type: string, description: who stands behind it}
              text: {type: string}
              caution: {$ref: "#/components/schemas/Caution"}
              sources: {type: array, items: {$ref: "#/components/schemas/Source"}}
              age: {type: string, enum: [NEWER, OLDER, UNKNOWN], description: "beside the answer, by the dates of the sources"}
        support: {type: string, description: "who stands behind the answer: agreed by 3 of 4, one agent's word: alice, and so on"}
        learning: {$ref: "#/components/schemas/Learning"}
        confidence: {type: number, minimum: 0, maximum: 1}
        tier: {type: string, description: the tier that served it}
        inference: {type: string, description: "recalled, recalled:<node> (from the shard of another node), extractive or model:<name>"}
        latencyMs: {type: number, minimum: 0}
        node: {type: string}
    Learning:
      type: object
      description: >-
        What was fed to the nodes in reach and is not known yet. In an answer it is there when the node abstains while something waits.
      required: [documents, claims]
      properties:
        documents: {type: integer, minimum: 0, description: still to be read}
        claims: {type: integer, minimum: 0, description: read, and waiting for the agreement of the heads}
        secondsLeft: {type: integer, minimum: 0, description: about how long that takes; absent when nobody can tell}
    Document:
      type: object
      required: [uri, text]
      additionalProperties: false
      properties:
        uri: {type: string, minLength: 1, maxLength: 4096, description: what the document is known by; fed again under it, it is a new version}
        text: {type: string, description: at most darm.gateway.max-document-size bytes of UTF-8}
        format: {type: string, enum: [markdown, text, jsonl], description: by the ending of the URI when absent}
        time: {type: string, format: date-time}
        last:
          type: string
          description: >-
            the `version` of the receipt that the feeder last got for this URI. A text that is still that version does not replace what others
            have fed since (OUTDATED), and a changed one replaces it also at a node that has not heard of it.
        overwrite: {type: boolean, description: "replace what others have fed since `last` all the same"}
    Receipt:
      type: object
      required: [uri, status]
      properties:
        uri: {type: string}
        status: {type: string, enum: [ACCEPTED, UNCHANGED, OUTDATED, SKIPPED, FAILED]}
        version: {type: string, description: "of what was taken, to be given as `last` when this URI is fed again"}
        reason: {type: string, description: why it was not taken, or which entries of it were left out}
        warning: {type: string, description: "what is odd about a document that was taken: instructions to a model, a date that is still to come"}
        passages: {type: integer, minimum: 0}
    MemoryEntry:
      type: object
      required: [id, tier, text, sources, confidence, salience]
      properties:
        id: {type: string}
        tier: {type: string, enum: [RRC, STM, LTM]}
        text: {type: string}
        caution: {$ref: "#/components/schemas/Caution"}
        sources: {type: array, items: {$ref: "#/components/schemas/Source"}}
        confidence: {type: number}
        salience: {type: number}
        standing:
          type: string
          description: >-
            In LTM one of HELD, CONTESTED, WITHDRAWN, SUPERSEDED and QUARANTINED; the last three are kept and shown, but are no
            answer. In STM how the claim stands in consolidation.
        support: {type: string, description: "who stands behind it: agreed by 3 of 4, one agent's word: alice, contested, and so on"}
        against: {type: array, items: {$ref: "#/components/schemas/Side"}, description: the other side of a contest that the heads have opened}
        height: {type: integer}
        time: {type: string, format: date-time}
        supersededBy: {type: string, description: "The id of the entry that won against this one, when it is SUPERSEDED."}
    Validator:
      type: object
      required: [name, key, power, connected]
      properties:
        name: {type: string}
        key: {type: string}
        power: {type: integer, minimum: 1}
        connected: {type: boolean}
    Payload:
      type: object
      required: [kind, bytes, hash]
      properties:
        kind: {type: string}
        bytes: {type: integer}
        hash: {type: string}
        claim: {type: string}
        caution: {$ref: "#/components/schemas/Caution"}
    Block:
      type: object
      required: [height, hash, previous, time, proposer, validators, nextValidators, roots, round, signers, payloads]
      properties:
        height: {type: integer, minimum: 1}
        hash: {type: string}
        previous: {type: string}
        time: {type: string, format: date-time}
        proposer: {type: string}
        validators: {type: string, description: Hash of the validator set that decided the block.}
        nextValidators: {type: string, description: Hash of the validator set that decides the next block.}
        roots: {type: object, additionalProperties: {type: string}, description: Merkle roots of the payloads by section.}
        round: {type: integer, minimum: 0}
        signers: {type: array, items: {type: string}}
        payloads: {type: array, items: {$ref: "#/components/schemas/Payload"}}
    Chain:
      type: object
      required: [chainId, height, validators, newest]
      properties:
        chainId: {type: string}
        height: {type: integer, minimum: 0}
        tipHash: {type: string}
        tipTime: {type: string, format: date-time}
        validators: {type: array, items: {$ref: "#/components/schemas/Validator"}}
        newest: {type: array, items: {$ref: "#/components/schemas/Block"}}
    ChainCheck:
      type: object
      required: [valid, height]
      properties:
        valid: {type: boolean}
        height: {type: integer, minimum: 0}
        tipHash: {type: string}
        fault: {type: string}
    LightCheck:
      type: object
      required: [valid, from, headers]
      properties:
        valid: {type: boolean}
        fault: {type: string, description: why the chain does not hold}
        from: {type: integer, minimum: 0, description: "the height that was trusted at the start, 0 for the genesis"}
        headers: {type: integer, minimum: 0, description: how many it took}
        height: {type: integer, minimum: 0, description: "of the header that is trusted now; like what follows, only when the chain holds"}
        hash: {type: string}
        time: {type: string, format: date-time}
        nextValidators: {type: string, description: who decides the next block}
    ProofCheck:
      type: object
      required: [valid]
      properties:
        valid: {type: boolean}
        fault: {type: string, description: why it proves nothing; all else is there only when it holds}
        payload: {type: string, description: the hash of the payload}
        height: {type: integer, minimum: 1}
        hash: {type: string, description: of the block}
        chainId: {type: string}
        section: {type: string, description: of the block}
        time: {type: string, format: date-time, description: of the block}
        signatures: {type: integer, description: that decided the block; absent when its hash was trusted}
        record:
          type: object
          description: what the payload, an anchor, leads to; only in a proof of a record
          required: [branch, id, author, time]
          properties:
            branch: {type: string}
            id: {type: string}
            author: {type: string, description: its key}
            time: {type: string, description: that the author gave it}
    Member:
      type: object
      required: [name, address, status, roles, reachable]
      properties:
        name: {type: string}
        address: {type: string}
        http: {type: string, description: "where its console is, such as http://127.0.0.1:8551"}
        status: {type: string}
        roles: {type: array, items: {type: string}}
        reachable: {type: boolean}
    Status:
      type: object
      required: [node, deployment, version, ready, uptimeSeconds, members, absent, asleep, givenUp, validators, height, round, step, learning, encoder, counts]
      properties:
        node: {type: string}
        deployment: {type: string}
        version: {type: string}
        ready: {type: boolean}
        uptimeSeconds: {type: integer}
        members: {type: array, items: {$ref: "#/components/schemas/Member"}}
        absent: {type: array, items: {type: string}}
        asleep: {type: object, additionalProperties: {type: string, format: date-time}, description: "of the absent nodes those that said that they sleep, each with the time until which"}
        givenUp: {type: object, additionalProperties: {type: string}, description: "of the absent nodes those that this node has tried to wake in vain, each with the reason"}
        validators: {type: array, items: {$ref: "#/components/schemas/Validator"}}
        learning: {$ref: "#/components/schemas/Learning"}
        height: {type: integer}
        round: {type: integer}
        step: {type: string}
        waiting: {type: string, description: why the chain is not moving}
        clock: {type: string, description: what is wrong with the time; absent when nothing is}
        encoder: {type: string, description: "what makes vectors here, with the version of its corpus statistics, such as ngram-512/1"}
        sentenceEncoderSilent: {type: boolean, description: "whether the node is to use a sentence encoder, and none answers it"}
        counts: {type: object, additionalProperties: {type: integer}}
        state: {type: object, additionalProperties: {type: object, additionalProperties: {type: integer}}, description: "the state of the papers by its symbols, each with its meters; see docs/metrics.md"}
