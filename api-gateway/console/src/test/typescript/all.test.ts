// One bundle and one process run all unit tests.
import "./change-feed.test";
import "./live-table.test";
import "./model.test";
import "./packaging.test";
import "./undo.test";
import "./values.test";
