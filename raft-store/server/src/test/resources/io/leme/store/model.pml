/* What all models share. ProtocolModelsTest runs them, and docs/internals/correctness.md describes them. */

/*
 * Parameters come from the environment, so that one compilation serves all runs of a model. The
 * functions are in parentheses, because spin takes a plain call for a side effect.
 */
#define PARAMETER(name, usual) \
    hidden byte name = c_expr { (getenv)(#name) ? (atoi)((getenv)(#name)) : usual }

/* Replaces a rule by a wrong one, or drops an assumption. The search must then find a violation. */
#define VARIANT(name) PARAMETER(name, 0)

/* A violation is reported with the name of its property. */
#define PROPERTY(name) hidden byte name
#define CHECK(property, holds) property = (holds); assert(property)

/* Sets are bits. */
#define ONLY(element) (1 << (element))
#define IN(element, set) (((set) >> (element)) & 1)
#define SIZE(set) (IN(0, set) + IN(1, set) + IN(2, set) + IN(3, set) + IN(4, set))
#define MIN(a, b) ((a) < (b) -> (a) : (b))
#define MAX(a, b) ((a) > (b) -> (a) : (b))
